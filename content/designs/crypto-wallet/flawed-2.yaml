# One pool of workers does every background job, so withdrawals wait behind old deposits.
requests:
  deposit: {rate: 116/s}
  balance: {rate: 2315/s}
  withdraw: {rate: 58/s}
run: {warmup: 2s, duration: 45s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 3
    calls:
      - {to: replicas, for: balance}
      - {to: ledger, for: withdraw}
      - {to: jobs, for: withdraw, wait: false}
      - {to: jobs, for: deposit, wait: false}
  jobs:
    kind: worker
    machines: 2
    calls:
      - {to: screening, for: withdraw}
      - ledger
      - {to: signer, for: withdraw, timeout: 10s, retries: 2, backoff: 1s, key: true}
      - {to: ledger, for: withdraw}
  screening: {kind: service, machines: 2}
  ledger:    {kind: database, machines: 2, calls: [{to: replicas, for: [withdraw, deposit], wait: false}]}
  replicas:  {kind: database, machines: 2}
  signer:    {kind: external, servers: 100000, service: exponential 400ms, effect: send}
