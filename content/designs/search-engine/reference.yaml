# The index can answer every search without the cache, and new parts of it are built elsewhere.
requests:
  search: {rate: 1389/s}
  suggest: {rate: 5556/s}
  change: {rate: 116/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [{to: suggest, for: suggest}, {to: query, for: search}, {to: updates, for: change}]}
  suggest:  {kind: service, machines: 8, calls: [prefixes]}
  prefixes: {kind: memory, servers: 32}
  query:    {kind: service, machines: 2, calls: [results]}
  results:  {kind: cache, machines: 2, hits: 0.6, misses: [index]}
  index:    {kind: index, machines: 5}
  updates:  {kind: service, machines: 2, calls: [{to: indexing, wait: false}]}
  indexing: {kind: worker, machines: 2, calls: [segments]}
  segments: {kind: storage, machines: 2, calls: [{to: index, for: change, share: 0.001, wait: false}]}
