# Funds are reserved in memory. Matchers follow a log, and the ledger follows them. The newest pair shares no workers.
requests:
  listing: {rate: 46/s}
  book: {rate: 4630/s}
  order: {rate: 2315/s}
run: {warmup: 1s, duration: 15s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [gateway]}
  gateway:
    kind: service
    machines: 6
    calls:
      - {to: books, for: book}
      - {to: accounts, for: order}
      - {to: accounts, for: listing}
  accounts:    {kind: service, machines: 3, calls: [{to: log, for: order}, {to: listing-log, for: listing}]}
  log:         {kind: queue, machines: 3, calls: [{to: matchers, wait: false}]}
  listing-log: {kind: queue, machines: 3, calls: [{to: listing-matcher, wait: false}]}
  matchers:           {kind: worker, machines: 5, calls: [books, {to: settlement, wait: false}]}
  listing-matcher:    {kind: worker, machines: 2, calls: [books, {to: listing-settlement, wait: false}]}
  settlement:         {kind: worker, machines: 5, calls: [{to: ledger, retries: 2, backoff: 1s}]}
  listing-settlement: {kind: worker, machines: 2, calls: [{to: ledger, retries: 2, backoff: 1s}]}
  books:  {kind: cache, machines: 3}
  ledger: {kind: database, machines: 2}
