# Charges people twice when the provider is slow: its retries have no idempotency key.
requests:
  lookup: {rate: 1736/s}
  pay: {rate: 579/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 3
    calls:
      - payments
      - choose: [{to: workers, for: pay, share: 0.995, wait: false}, {to: renewals, for: pay, share: 0.005, wait: false}]
  workers:  {kind: worker, machines: 3, calls: [{to: provider, timeout: 10s, retries: 2, backoff: 1s}, payments]}
  renewals: {kind: worker, machines: 2, calls: [{to: provider, timeout: 10s, retries: 2, backoff: 1s}, payments]}
  payments: {kind: database, machines: 2}
  provider: {kind: external, servers: 100000, service: exponential 250ms, effect: charge}
