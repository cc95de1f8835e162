# The first design: four nodes, one copy of each value, and a database that's sized for the misses.
requests:
  read: {rate: 6944/s}
  write: {rate: 347/s}
run: {warmup: 1s, duration: 10s}
entry: app
components:
  app:      {kind: service, machines: 6, calls: [{to: nodes, for: read}, {to: nodes, for: write, write: true}]}
  nodes:    {kind: cache, machines: 4, hits: 0.98, misses: [database]}
  database: {kind: database, machines: 1, service: exponential 40ms}
