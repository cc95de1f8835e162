# A log has two independent readers. Rules only need memory, and graphs can do without history.
requests:
  graph: {rate: 200/s, timeout: 2s, entry: queries}
  rule: {rate: 300/s, timeout: 2s, entry: rules}
  report: {rate: 2000/s, timeout: 2s, entry: collectors}
run: {warmup: 2s, duration: 20s}
components:
  collectors: {kind: service, machines: 3, calls: [log]}
  log:        {kind: queue, machines: 2, calls: [{to: ingesters, wait: false}, {to: writers, wait: false}]}
  ingesters:  {kind: worker, machines: 5, calls: [recent]}
  writers:    {kind: worker, machines: 20, blocking: true, calls: [history]}
  rules:      {kind: service, machines: 2, calls: [recent]}
  queries:    {kind: service, machines: 5, calls: [recent, {to: history, timeout: 500ms, required: false}]}
  recent:     {kind: cache, machines: 3}
  history:    {kind: database, machines: 3, service: exponential 20ms, queue: 960}
