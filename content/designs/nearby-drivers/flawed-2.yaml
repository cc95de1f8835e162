# Every position waits for the database before it becomes searchable.
requests:
  search: {rate: 694/s}
  position: {rate: 6000/s}
run: {warmup: 2s, duration: 20s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [{to: finder, for: search}, {to: intake, for: position}]}
  finder:    {kind: service, machines: 7, calls: [snapshots]}
  snapshots: {kind: memory, servers: 32, hits: 0.5, misses: [grid]}
  intake:    {kind: service, machines: 5, calls: [archive, grid]}
  grid:      {kind: index, machines: 4, service: exponential 2ms}
  archive:   {kind: database, machines: 3}
