# Fails when cached results are out of date: the index is sized for the 4 searches in 10 that miss the cache.
requests:
  search: {rate: 2778/s}
  suggest: {rate: 11112/s}
  change: {rate: 232/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [{to: suggest, for: suggest}, {to: query, for: search}, {to: updates, for: change}]}
  suggest:  {kind: service, machines: 8, calls: [prefixes]}
  prefixes: {kind: memory, servers: 32}
  query:    {kind: service, machines: 2, calls: [results]}
  results:  {kind: cache, machines: 2, hits: 0.6, misses: [index]}
  index:    {kind: index, machines: 4}
  updates:  {kind: service, machines: 2, calls: [{to: indexing, wait: false}]}
  indexing: {kind: worker, machines: 2, calls: [segments]}
  segments: {kind: storage, machines: 2, calls: [{to: index, for: change, share: 0.001, wait: false}]}
