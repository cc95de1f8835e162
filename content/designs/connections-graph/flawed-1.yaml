# Two layers of caches hide how few shards there are.
requests:
  distance: {rate: 1736/s}
  connect: {rate: 35/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 3, calls: [{to: networks, for: distance}, {to: edges, for: connect}]}
  networks: {kind: cache, machines: 2, hits: 0.6, misses: [lists]}
  lists:    {kind: cache, machines: 2, hits: 0.6, misses: [{to: shards, timeout: 90ms, retries: 2}]}
  shards:   {kind: index, machines: 3}
  edges:    {kind: database, machines: 2, service: exponential 20ms, calls: [{to: shards, wait: false}]}
