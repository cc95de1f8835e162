# The first design: one service counts events, and a quote calls the model when its zone's multiplier has expired.
requests:
  event: {rate: 2500/s, timeout: 2s}
  quote: {rate: 1042/s, timeout: 2s}
  order: {rate: 104/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:         {kind: service, machines: 4, queue: 200, calls: [{to: counts, for: event}, {to: multipliers, for: quote}, {to: orders, for: order}]}
  counts:      {kind: cache, machines: 3}
  multipliers: {kind: cache, machines: 2, hits: 0.9, misses: [model]}
  model:       {kind: model, machines: 2, service: exponential 5ms}
  orders:      {kind: database, machines: 2}
