# Searches that miss the cache ask all four shards. One shard takes 300 ms instead of 20.
requests:
  search: {rate: 556/s}
run: {warmup: 2s, duration: 20s}
entry: query
components:
  query:
    kind: service
    machines: 2
    calls: [{to: a, parallel: true}, {to: b, parallel: true}, {to: c, parallel: true}, slow]
  a:    {kind: index, machines: 2}
  b:    {kind: index, machines: 2}
  c:    {kind: index, machines: 2}
  slow: {kind: index, servers: 1000, service: constant 300ms}
