# Sound. Nearly the stock design, by someone who worked out that it's enough.
design: news-feed
numbers: {people: 500000, largest: 100000, budget: 5500}
acts:
  - {at: 2, asks: [peak, latency, failures, followers, budget]}
  - {at: 8, estimates: {feeds: 500000*10/86400*3, requests: 500000*10.2/86400*3, storage: 100000*1KB*365*5, bandwidth: 174*20*1KB}}
  - at: 16
    draws:
      entry: lb
      components:
        lb: {kind: balancer, machines: 2, calls: [web]}
        web: {kind: service, machines: 2, calls: [{to: timelines, for: feed, fallback: db, timeout: 50ms}, {to: db, for: post}, {to: posts, for: post, wait: false}]}
        timelines: {kind: cache, machines: 2, misses: [db]}
        db: {kind: database, machines: 2}
        posts: {kind: queue, machines: 2, calls: [fanout]}
        fanout: {kind: worker, machines: 2, calls: [db, timelines]}
  - {at: 20, runs: dead-cache, predicts: {errors: 0, p99: 35}}
  - {at: 25, runs: celebrity, predicts: {delay: 12}}
  - {at: 30, runs: growth, predicts: {part: web, rate: 4000}}
