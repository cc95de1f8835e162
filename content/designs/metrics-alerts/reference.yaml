# Rules read the last hour from memory. Graphs share cached results, and can do without history.
requests:
  graph: {rate: 200/s}
  rule: {rate: 300/s}
  report: {rate: 2000/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:   {kind: balancer, machines: 2, calls: [{to: queries, for: graph}, {to: rules, for: rule}, {to: collectors, for: report}]}
  collectors: {kind: service, machines: 3, calls: [log]}
  log:        {kind: queue, machines: 2, calls: [{to: ingesters, wait: false}, {to: writers, wait: false}]}
  ingesters:  {kind: worker, machines: 5, calls: [recent]}
  writers:    {kind: worker, machines: 5, calls: [history]}
  rules:      {kind: service, machines: 2, calls: [recent, {to: pager, share: 0.001, wait: false}]}
  queries:    {kind: service, machines: 5, calls: [results]}
  results:    {kind: cache, machines: 2, hits: 0.9, misses: [recent, {to: history, timeout: 500ms, required: false}]}
  recent:     {kind: cache, machines: 2}
  history:    {kind: database, machines: 3, service: exponential 20ms}
  pager:      {kind: external, servers: 1000}
