# Workers fetch speeds in the background and load them into the engines.
requests:
  route: {rate: 2083/s, timeout: 2s}
  notice: {rate: 50/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:      {kind: service, machines: 3, calls: [{to: saved, for: route}, {to: fetchers, for: notice, wait: false}]}
  saved:    {kind: cache, machines: 2, hits: 0.6, misses: [engines]}
  engines:  {kind: index, machines: 4, queue: 320}
  fetchers: {kind: worker, machines: 2, calls: [{to: provider, timeout: 2s}, engines]}
  provider: {kind: external, servers: 10000, service: exponential 60ms}
