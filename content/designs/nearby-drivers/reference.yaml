# The latest positions live in memory. Search servers reuse a cell for a second, and the archive is written in the background.
requests:
  search: {rate: 694/s}
  position: {rate: 6000/s}
run: {warmup: 2s, duration: 20s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [{to: finder, for: search}, {to: intake, for: position}]}
  finder:    {kind: service, machines: 7, calls: [snapshots]}
  snapshots: {kind: memory, servers: 32, hits: 0.5, misses: [grid]}
  intake:    {kind: service, machines: 5, calls: [grid, {to: stream, wait: false}]}
  grid:      {kind: index, machines: 4, service: exponential 2ms}
  stream:    {kind: queue, machines: 2, calls: [{to: archivers, wait: false}]}
  archivers: {kind: worker, machines: 3, service: exponential 1ms, calls: [{to: archive, share: 0.01}]}
  archive:   {kind: storage, machines: 2}
