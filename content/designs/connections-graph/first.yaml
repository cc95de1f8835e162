# The first design: the viewer's network from a cache, and the other member's list from the shards, at the same time.
requests:
  distance: {rate: 1736/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:      {kind: service, machines: 3, calls: [{to: networks, parallel: true}, shards]}
  networks: {kind: cache, machines: 2, hits: 0.6, misses: [shards]}
  shards:   {kind: database, machines: 2, queue: 640, service: exponential 20ms}
