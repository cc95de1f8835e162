# Nonsense. One laptop, no storage, and arithmetic that doesn't add up.
design: url-shortener
numbers: {links: 3000000, clicks: 100, peak: 2, budget: 5000}
acts:
  - at: 1
    says: What's the write volume, what's the ratio of reads to writes, is there a peak, what's our latency target, and what availability do we need?
    asks: [peak, latency, failures]
  - {at: 3, estimates: {requests: 2 = 7000/s, storage: x = 2.7 TB, codes: 1 = 5.5B}}
  - {at: 5, draws: {entry: laptop, components: {laptop: {servers: 1, service: constant 0.0001ms}}}}
  - {at: 7, runs: dead-cache, predicts: {errors: 0, p99: 1}}
  - {at: 8, runs: hot-link, predicts: {p99: 1}}
  - {at: 9, runs: growth, predicts: {part: laptop, rate: 10000000}}
  - {at: 16, ends: true}
