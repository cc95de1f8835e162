# Price changes go straight to the primary, so nothing slows an upload down.
requests:
  price: {rate: 347/s}
  calendar: {rate: 6944/s}
  book: {rate: 35/s}
run: {warmup: 2s, duration: 20s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 6
    calls:
      - {to: cache, for: calendar}
      - {to: primary, for: book}
      - {to: payments, for: book, wait: false}
      - {to: primary, for: price}
  cache:    {kind: cache, machines: 3, hits: 0.9, misses: [replicas]}
  replicas: {kind: database, machines: 4, service: exponential 10ms, queue: 1280}
  primary:  {kind: database, machines: 2, service: exponential 10ms, queue: 640, calls: [{to: replicas, for: [book, price], wait: false}]}
  payments: {kind: worker, machines: 2, calls: [{to: provider, timeout: 10s, retries: 2, backoff: 1s, key: true}, primary]}
  provider: {kind: external, servers: 10000, service: exponential 250ms}
