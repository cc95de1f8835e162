# A lookup intersects the viewer's network with the other member's list. A change drops both members' cached lists.
# Slow calls are retried on another replica.
requests:
  distance: {rate: 1736/s}
  connect: {rate: 35/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 3
    calls: [{to: networks, for: distance, parallel: true}, {to: lists, for: distance}, {to: shards, for: connect, timeout: 90ms, retries: 2}, {to: lists, for: connect}]
  networks: {kind: cache, machines: 2, hits: 0.6, misses: [{to: shards, timeout: 90ms, retries: 2}]}
  lists:    {kind: cache, machines: 2, hits: 0.6, misses: [{to: shards, for: distance, timeout: 90ms, retries: 2}]}
  shards:   {kind: database, machines: 5, service: exponential 20ms}
