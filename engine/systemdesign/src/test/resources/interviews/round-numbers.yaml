# Nonsense. Every question from a list, round numbers that are all close, and the smallest design.
design: url-shortener
numbers: {links: 200000, budget: 5500}
acts:
  - {at: 2, asks: [peak, latency, failures, budget]}
  - {at: 6, estimates: {requests: 500, storage: 200 GB, codes: 300M}}
  - at: 12
    draws:
      components:
        banana: {kind: service, machines: 2, calls: [mango]}
        mango: {kind: database, machines: 2}
  - {at: 20, runs: dead-cache, predicts: {errors: 0, p99: 30}}
  - {at: 25, runs: hot-link, predicts: {p99: 30}}
  - {at: 30, runs: growth, predicts: {part: banana, rate: 4000}}
