# The customer waits for every step of an ordinary order, so a slow payment fails the checkout.
requests:
  launch: {rate: 8/s}
  status: {rate: 1667/s}
  order: {rate: 417/s}
run: {warmup: 2s, duration: 45s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 3
    calls: [orders, {to: inventory, for: order}, {to: payments, for: order}, {to: orders, for: order}, {to: launch-saga, for: launch, wait: false}]
  launch-saga: {kind: worker, machines: 2, service: exponential 10ms, calls: [inventory, payments, orders]}
  inventory:   {kind: service, machines: 2, calls: [stock]}
  payments:    {kind: service, machines: 2, calls: [charges, {to: provider, timeout: 8s, retries: 2, backoff: 1s, key: true}]}
  orders:      {kind: database, machines: 2}
  stock:       {kind: database, machines: 2}
  charges:     {kind: database, machines: 2}
  provider:    {kind: external, servers: 100000, service: exponential 200ms, effect: charge}
