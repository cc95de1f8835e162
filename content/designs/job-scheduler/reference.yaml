# A due run is recorded first. Workers retry silent calls under one key, and flexible runs have their own workers.
requests:
  status: {rate: 417/s}
  schedule: {rate: 521/s}
  urgent: {rate: 1042/s}
  flexible: {rate: 104/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [scheduler]}
  scheduler: {kind: service, machines: 3, calls: [runs, {to: workers, for: urgent, wait: false}, {to: nightly, for: flexible, wait: false}]}
  workers:   {kind: worker, machines: 9, service: exponential 20ms, calls: [{to: owners, timeout: 3s, retries: 2, key: true}, runs]}
  nightly:   {kind: worker, machines: 2, service: exponential 20ms, calls: [{to: owners, timeout: 3s, retries: 2, key: true}, runs]}
  runs:      {kind: database, machines: 2}
  owners:    {kind: external, servers: 100000, service: exponential 300ms, effect: job}
