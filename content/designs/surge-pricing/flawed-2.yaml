# A quote that misses the cache waits for the model, with no timeout.
requests:
  quote: {rate: 1042/s}
  order: {rate: 104/s}
  event: {rate: 2500/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:    {kind: balancer, machines: 2, calls: [{to: pricing, for: [quote, order]}, {to: intake, for: event}]}
  pricing:     {kind: service, machines: 2, calls: [{to: multipliers, for: quote}, {to: orders, for: order}]}
  intake:      {kind: service, machines: 7, calls: [stream]}
  stream:      {kind: queue, machines: 2, calls: [{to: counters, wait: false}]}
  counters:    {kind: worker, machines: 6, calls: [{to: model, share: 0.1, timeout: 1s}, {to: multipliers, share: 0.1}]}
  model:       {kind: model, machines: 2, service: exponential 5ms}
  multipliers: {kind: cache, machines: 2, hits: 0.9, misses: [model]}
  orders:      {kind: database, machines: 2}
