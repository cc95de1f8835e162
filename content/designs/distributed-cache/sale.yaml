# Four out of five reads are for one product. The owner is the node that holds it.
requests:
  read: {rate: 1389/s}
  sale: {rate: 5555/s}
run: {warmup: 1s, duration: 10s}
entry: app
components:
  app:      {kind: service, machines: 6, calls: [{to: nodes, for: read}, {to: owner, for: sale}]}
  nodes:    {kind: cache, machines: 7, hits: 0.98, misses: [database]}
  owner:    {kind: cache, machines: 1}
  database: {kind: database, machines: 2, service: exponential 40ms}
