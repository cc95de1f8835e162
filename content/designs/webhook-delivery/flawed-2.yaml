# Batches and live events share one queue.
requests:
  batch: {rate: 37/s}
  history: {rate: 93/s}
  event: {rate: 1852/s}
run: {warmup: 2s, duration: 40s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 3, calls: [deliveries, {to: live, for: event}, {to: live, for: batch}]}
  live:     {kind: queue, machines: 2, calls: [{to: senders, wait: false}]}
  senders:       {kind: worker, machines: 5, calls: [{to: merchants, timeout: 10s, retries: 2, backoff: 1s}, deliveries]}
  deliveries: {kind: database, machines: 2}
  merchants:  {kind: external, servers: 100000, service: exponential 200ms}
