# Counts a resent batch twice: nothing looks at its ID.
requests:
  query: {rate: 104/s}
  upload: {rate: 2083/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:   {kind: balancer, machines: 2, calls: [{to: collectors, for: upload}, {to: dashboards, for: query}]}
  collectors: {kind: service, machines: 2, calls: [log]}
  log:        {kind: queue, machines: 2, calls: [{to: counters, wait: false}, {to: archivers, wait: false}]}
  counters:   {kind: worker, machines: 15, service: exponential 20ms, calls: [counts]}
  archivers:  {kind: worker, machines: 15, service: exponential 20ms, calls: [archive]}
  dashboards: {kind: service, machines: 2, calls: [counts]}
  counts:     {kind: database, machines: 2}
  archive:    {kind: storage, machines: 2, service: exponential 5ms}
