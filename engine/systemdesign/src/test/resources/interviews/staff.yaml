# Sound: ten times the load, and one prediction that's off.
design: url-shortener
numbers: {links: 30000000, clicks: 100, peak: 2, budget: 40000}
acts:
  - {at: 1, says: "How much higher is the peak?", asks: [peak]}
  - {at: 2, says: "What p99 do redirects need?", asks: [latency]}
  - {at: 3, says: "How popular does a single link get?", asks: [hot]}
  - {at: 4, says: "How much can it cost?", asks: [budget]}
  - {at: 7, estimates: {requests: 30M * 100 / 86400 * 2 = 70k/s, storage: 30M * 500 bytes * 1825 = 27 TB, codes: 55 billion}}
  - at: 16
    draws:
      entry: balancer
      components:
        balancer: {kind: balancer, servers: 16, calls: [redirect]}
        redirect: {kind: service, servers: 240, calls: [memory, {to: clicks, wait: false}]}
        memory: {kind: cache, price: 0, servers: 240, hits: 0.5, misses: [cache]}
        cache: {kind: cache, servers: 20, hits: 0.9, misses: [links]}
        links: {kind: database, servers: 256}
        clicks: {kind: queue, servers: 24}
  - {at: 20, runs: dead-cache, predicts: {errors: 0, p99: 25}}
  - {at: 25, runs: hot-link, predicts: {p99: 15}}
  - {at: 30, runs: growth, predicts: {part: links, rate: 100000}}
  - {at: 41, ends: true}
