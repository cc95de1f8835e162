# Events wait in the counters' queue. One in ten stands for a zone's turn to be repriced.
requests:
  event: {rate: 2500/s, timeout: 2s, entry: intake}
  quote: {rate: 1042/s, timeout: 2s}
  order: {rate: 104/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:         {kind: service, machines: 2, calls: [{to: multipliers, for: quote}, {to: orders, for: order}]}
  intake:      {kind: service, machines: 6, calls: [{to: counters, wait: false}]}
  counters:    {kind: worker, machines: 6, calls: [{to: model, share: 0.1, timeout: 1s}, {to: multipliers, share: 0.1}]}
  multipliers: {kind: cache, machines: 2}
  model:       {kind: model, machines: 2, service: exponential 5ms}
  orders:      {kind: database, machines: 2}
