# Sound. Adds up factors in their head, and gets two predictions wrong.
design: search-engine
numbers: {searches: 7500000, changes: 625000, bulk: 50000, budget: 6000}
acts:
  - {at: 2, asks: [peak, latency, failures, ranking, freshness]}
  - {at: 8, estimates: {suggesting: 7.5M*4/86400*2, requests: 7.5M*5/86400*2, storage: 100M*1 KB}}
  - at: 16
    draws:
      entry: lb
      components:
        lb: {kind: balancer, machines: 2, calls: [api]}
        api: {kind: service, machines: 2, calls: [{to: index, for: search}, {to: prefixes, for: suggest}, {to: db, for: change}, {to: queue, for: change, wait: false}]}
        prefixes: {kind: memory}
        index: {kind: index, machines: 8}
        db: {kind: database, machines: 2}
        queue: {kind: queue, machines: 2, calls: [indexer]}
        indexer: {kind: worker, machines: 2, calls: [index]}
  - {at: 20, runs: new-ranking, predicts: {errors: 0, p99: 90}}
  - {at: 25, runs: import, predicts: {errors: 0, p99: 150}}
  - {at: 30, runs: growth, predicts: {part: api, rate: 8000}}
