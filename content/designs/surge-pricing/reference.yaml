# Workers count events and reprice each zone in the background. A quote only reads the last multiplier, and is signed, not stored.
requests:
  quote: {rate: 1042/s}
  order: {rate: 104/s}
  event: {rate: 2500/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:    {kind: balancer, machines: 2, calls: [{to: pricing, for: [quote, order]}, {to: intake, for: event}]}
  pricing:     {kind: service, machines: 2, calls: [{to: multipliers, for: quote}, {to: orders, for: order}]}
  intake:      {kind: service, machines: 6, calls: [stream]}
  stream:      {kind: queue, machines: 2, calls: [{to: counters, wait: false}]}
  counters:    {kind: worker, machines: 6, calls: [{to: model, share: 0.1, timeout: 1s}, {to: multipliers, share: 0.1}]}
  model:       {kind: model, machines: 2, service: exponential 5ms}
  multipliers: {kind: cache, machines: 2}
  orders:      {kind: database, machines: 2}
