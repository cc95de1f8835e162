# The first design: save each position, then put it in the grid. Searches read the grid.
requests:
  search: {rate: 694/s, timeout: 2s}
  position: {rate: 6000/s, timeout: 2s}
run: {warmup: 1s, duration: 10s}
entry: api
components:
  api:     {kind: service, machines: 10, queue: 400, calls: [{to: history, for: position}, grid]}
  grid:    {kind: index, machines: 4, service: exponential 2ms}
  history: {kind: database, machines: 2}
