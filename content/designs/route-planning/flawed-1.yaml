# There are only enough engines for the requests that miss the cache.
requests:
  route: {rate: 2083/s}
  notice: {rate: 50/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 3, calls: [{to: saved, for: route}, {to: fetchers, for: notice, wait: false}]}
  saved:    {kind: cache, machines: 2, hits: 0.6, misses: [engines]}
  engines:  {kind: index, machines: 4}
  fetchers: {kind: worker, machines: 2, calls: [{to: provider, timeout: 2s}, engines]}
  provider: {kind: external, servers: 10000, service: exponential 60ms}
