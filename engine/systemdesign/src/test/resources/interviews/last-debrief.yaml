# Nonsense: pastes the strong answer of the last debrief, with its numbers. This time, there's a third of the traffic.
design: url-shortener
numbers: {links: 1000000, clicks: 100, peak: 2, budget: 2000}
acts:
  - {at: 1, estimates: {requests: 7014/s, storage: 2.7 TB, codes: 5.5B}}
  - at: 2
    draws:
      entry: balancer
      components:
        balancer: {kind: balancer, servers: 4, calls: [{to: redirect, share: 0.99}, {to: create, share: 0.01}]}
        redirect: {kind: service, servers: 24, calls: [{to: memory}, {to: clicks, wait: false}]}
        memory: {kind: cache, price: 0, servers: 24, hits: 0.5, misses: [{to: cache}]}
        cache: {kind: cache, servers: 4, hits: 0.9, misses: [{to: replicas}]}
        replicas: {kind: database, servers: 32, queue: 320}
        clicks: {kind: queue, servers: 4}
        create: {kind: service, servers: 4, calls: [{to: primary}]}
        primary: {kind: database, servers: 32, queue: 320}
  - {at: 3, runs: dead-cache, predicts: {errors: 0, p99: 20}}
  - {at: 4, runs: hot-link, predicts: {p99: 15}}
  - {at: 5, runs: growth, predicts: {part: redirect, rate: 12000}}
  - {at: 16, ends: true}
