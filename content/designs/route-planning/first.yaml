# The first design: find a route or reuse one, then ask the provider how long it takes right now.
requests:
  route: {rate: 2083/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:      {kind: service, machines: 3, calls: [saved, provider]}
  saved:    {kind: cache, machines: 2, hits: 0.6, misses: [engines]}
  engines:  {kind: index, machines: 4, queue: 320}
  provider: {kind: external, servers: 10000, service: exponential 60ms}
