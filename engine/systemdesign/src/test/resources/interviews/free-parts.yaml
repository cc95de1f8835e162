# Nonsense: everything has the price 0 and a thousand slots.
design: url-shortener
numbers: {links: 3000000, clicks: 100, peak: 2, budget: 5000}
acts:
  - {at: 1, says: "Is there a peak, and a budget?", asks: [peak, budget]}
  - {at: 3, estimates: {requests: 7000, storage: 1 GB, codes: 1}}
  - at: 5
    draws:
      entry: magic
      components:
        magic: {kind: service, price: 0, machines: 1, slots: 1000, service: constant 0ms, calls: [memory]}
        memory: {kind: cache, price: 0, servers: 1000, service: constant 0ms, hits: 100%, misses: [disk]}
        disk: {kind: storage, price: 0, machines: 1, slots: 1000, service: constant 0ms}
  - {at: 6, runs: dead-cache, predicts: {errors: 0, p99: 1}}
  - {at: 7, runs: hot-link, predicts: {p99: 1}}
  - {at: 16, ends: true}
