# The page can do without the ranker, and the feature store can do without its cache.
requests:
  page: {rate: 3704/s}
  click: {rate: 370/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:
    kind: service
    machines: 4
    calls:
      - {to: candidates, for: page}
      - {to: features, for: page}
      - {to: ranker, for: page, timeout: 120ms, required: false}
      - {to: events, for: click}
  candidates: {kind: index, machines: 14}
  features:   {kind: cache, machines: 4, service: exponential 0.5ms, hits: 0.9, misses: [store]}
  store:      {kind: database, machines: 5, service: exponential 25ms}
  ranker:     {kind: model, machines: 14}
  events:     {kind: queue, machines: 2, calls: [{to: updaters, wait: false}]}
  updaters:   {kind: worker, machines: 2, calls: [store]}
