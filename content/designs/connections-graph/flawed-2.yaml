# A lookup waits for a slow replica, however long it takes.
requests:
  distance: {rate: 1736/s}
  connect: {rate: 35/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 3, calls: [{to: networks, for: distance, parallel: true}, shards]}
  networks: {kind: cache, machines: 2, hits: 0.6, misses: [shards]}
  shards:   {kind: database, machines: 5, service: exponential 20ms}
