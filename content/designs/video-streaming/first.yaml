# The first design: a CDN in front of storage, and players wait until their position is saved.
requests:
  segment: {rate: 6250/s}
  position: {rate: 833/s}
run: {warmup: 1s, duration: 10s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [{to: edge, for: segment}, {to: progress, for: position}]}
  edge:     {kind: cdn, machines: 4, hits: 0.95, misses: [origin]}
  origin:   {kind: storage, machines: 2}
  progress: {kind: service, machines: 2, calls: [database]}
  database: {kind: database, machines: 2}
