# Nothing buffers a crowd's events: the servers that quote prices also count them as they arrive.
requests:
  quote: {rate: 1042/s}
  order: {rate: 104/s}
  event: {rate: 2500/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:    {kind: balancer, machines: 2, calls: [pricing]}
  pricing:
    kind: service
    machines: 4
    calls: [{to: multipliers, for: [quote, event]}, {to: orders, for: order}, {to: model, for: event, share: 0.1, wait: false}]
  model:       {kind: model, machines: 2, service: exponential 5ms}
  multipliers: {kind: cache, machines: 2}
  orders:      {kind: database, machines: 2}
