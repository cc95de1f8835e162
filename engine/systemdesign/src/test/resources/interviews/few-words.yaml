# Sound: asks little, calculates in the head, and draws what's needed.
design: url-shortener
numbers: {links: 5000000, clicks: 60, peak: 3, budget: 7000}
acts:
  - {at: 1, says: "Peak?", asks: [peak]}
  - {at: 1, says: "Budget?", asks: [budget]}
  - {at: 4, estimates: {requests: 10k/s, storage: 4.5 TB, codes: 9 billion}}
  - at: 10
    draws:
      entry: lb
      components:
        lb: {kind: balancer, servers: 6, calls: [app]}
        app: {kind: service, servers: 36, calls: [redis]}
        redis: {kind: cache, servers: 5, hits: 0.9, misses: [postgres]}
        postgres: {kind: database, servers: 96}
  - {at: 12, runs: dead-cache, predicts: {errors: 0, p99: 30}}
  - {at: 15, runs: hot-link, predicts: {p99: 100}}
  - {at: 18, runs: growth, predicts: {part: app, rate: 18000}}
  - {at: 25, ends: true}
