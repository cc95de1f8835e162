# Sound. Assumes a peak instead of using the interviewer's, and repairs the design once.
design: rate-limiter
numbers: {calls: 15000000, customers: 7500, budget: 5000}
acts:
  - {at: 2, asks: [peak, latency, failures]}
  - {at: 8, estimates: {requests: 15M/86400*2, memory: 7500*100 bytes, log: 7500*1000*8 bytes}}
  - at: 16
    draws:
      entry: lb
      components:
        lb: {kind: balancer, machines: 2, calls: [limiter]}
        limiter: {kind: service, machines: 2, calls: [plans, {to: counts, timeout: 5ms, required: false}]}
        plans: {kind: memory, misses: [db]}
        counts: {kind: cache, machines: 2}
        db: {kind: database, machines: 2}
  - {at: 20, runs: counts-hang, predicts: {errors: 0, p99: 10}}
  - {at: 25, runs: unknown-keys, predicts: {errors: 0, p99: 45}}
  - at: 30
    draws:
      entry: lb
      components:
        lb: {kind: balancer, machines: 2, calls: [limiter]}
        limiter: {kind: service, machines: 2, calls: [plans, {to: db, share: 0.001, wait: false}, {to: counts, timeout: 5ms, required: false}]}
        plans: {kind: memory}
        counts: {kind: cache, machines: 2}
        db: {kind: database, machines: 2}
