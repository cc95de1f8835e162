# Nonsense: right numbers, every question, and a database that one click in a thousand gets to.
design: url-shortener
numbers: {links: 3000000, clicks: 100, peak: 2, budget: 5000}
acts:
  - {at: 1, says: "Peak, latency, failures, hot links, budget?", asks: [peak, latency, failures, hot, budget]}
  - {at: 3, estimates: {requests: 3M * 101 / 86400 * 2, storage: 3M * 500 * 1825 bytes, codes: 3M * 1825}}
  - at: 5
    draws:
      entry: laptop
      components:
        laptop: {kind: service, servers: 24, calls: [{to: database, share: 0.001}]}
        database: {kind: database, servers: 64}
  - {at: 6, runs: dead-cache, predicts: {errors: 0, p99: 10}}
  - {at: 7, runs: hot-link, predicts: {p99: 10}}
  - {at: 8, runs: growth, predicts: {part: laptop, rate: 12000}}
  - {at: 16, ends: true}
