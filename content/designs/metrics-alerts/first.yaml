# Everything reads and writes one time-series database.
requests:
  graph: {rate: 200/s, timeout: 2s}
  rule: {rate: 300/s, timeout: 2s}
  report: {rate: 2000/s, timeout: 2s}
run: {warmup: 2s, duration: 20s}
entry: api
components:
  api:     {kind: service, machines: 8, calls: [history]}
  history: {kind: database, machines: 3, service: exponential 20ms, queue: 960}
