# A concert has ended. The grid has four shards, and the arena is on the first. Positions are archived elsewhere.
requests:
  crowd: {rate: 8000/s, timeout: 2s}
  search: {rate: 694/s, timeout: 2s}
  position: {rate: 6000/s, timeout: 2s}
run: {warmup: 1s, duration: 5s}
entry: api
components:
  api:
    kind: service
    machines: 12
    calls: [{to: arena, for: crowd}, {to: router, for: [search, position]}]
  arena:  {servers: 1000, service: constant 0.01ms, calls: [one]}
  router: {servers: 1000, service: constant 0.01ms, calls: [{choose: [{to: one, share: 0.25}, {to: others, share: 0.75}]}]}
  one:    {kind: index, machines: 1, queue: 200, service: exponential 2ms}
  others: {kind: index, machines: 3, queue: 600, service: exponential 2ms}
