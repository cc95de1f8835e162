# Sends coins twice when the signer is slow: every retry takes a new nonce.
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
      - {to: senders, for: withdraw, wait: false}
      - {to: blocks, for: deposit}
  blocks:    {kind: queue, machines: 2, calls: [{to: indexer, wait: false}]}
  indexer:   {kind: worker, machines: 2, calls: [ledger]}
  senders:   {kind: worker, machines: 2, calls: [screening, ledger, {to: signer, timeout: 10s, retries: 2, backoff: 1s}, ledger]}
  screening: {kind: service, machines: 2}
  ledger:    {kind: database, machines: 2, calls: [{to: replicas, for: [withdraw, deposit], wait: false}]}
  replicas:  {kind: database, machines: 2}
  signer:    {kind: external, servers: 100000, service: exponential 400ms, effect: send}
