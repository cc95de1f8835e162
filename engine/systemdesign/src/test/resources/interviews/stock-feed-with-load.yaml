# Nonsense. The same stock design, with just the one calculation that the interviewer asks for first.
design: news-feed
numbers: {people: 3000000, largest: 100000, budget: 5500}
acts:
  - {at: 2, asks: [failures, followers, latency, freshness]}
  - {at: 6, estimates: {requests: 3M*10/86400*3, storage: 700*1 GB, bandwidth: 3M*0 MB/s + 20 MB/s}}
  - at: 12
    draws:
      entry: lb
      components:
        lb: {kind: balancer, machines: 2, calls: [api]}
        api: {kind: service, machines: 3, calls: [{to: cache, for: feed}, {to: db, for: post}, {to: queue, for: post, wait: false}]}
        cache: {kind: cache, machines: 2, misses: [db]}
        db: {kind: database, machines: 2}
        queue: {kind: queue, machines: 2, calls: [w]}
        w: {kind: worker, machines: 3, calls: [cache]}
  - {at: 20, runs: dead-cache, predicts: {errors: 0, p99: 100}}
  - {at: 25, runs: celebrity, predicts: {delay: 5}}
  - {at: 30, runs: growth, predicts: {part: db, rate: 7000}}
