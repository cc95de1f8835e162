# Checkouts wait behind a billing run: all payments share the same workers.
requests:
  lookup: {rate: 1736/s}
  pay: {rate: 579/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 3, calls: [payments, {to: workers, for: pay, wait: false}]}
  workers:  {kind: worker, machines: 3, calls: [{to: provider, timeout: 10s, retries: 2, backoff: 1s, key: true}, payments]}
  payments: {kind: database, machines: 2}
  provider: {kind: external, servers: 100000, service: exponential 250ms, effect: charge}
