# Retrieve, look up features, and rank, one after the other. Clicks update the feature store in the background.
requests:
  page: {rate: 3704/s, timeout: 2s, objective: {p99: 400ms}}
  click: {rate: 370/s, entry: events}
run: {warmup: 2s, duration: 12s}
entry: api
components:
  api:        {kind: service, machines: 4, calls: [candidates, features, ranker]}
  candidates: {kind: index, machines: 14}
  features:   {kind: cache, machines: 4, service: exponential 0.5ms, hits: 0.9, misses: [store]}
  store:      {kind: database, machines: 2, service: exponential 25ms, queue: 640}
  ranker:     {kind: model, machines: 14}
  events:     {kind: queue, machines: 2, calls: [{to: store, wait: false}]}
