# The first design: a cache in front of a database that's sized for the misses.
requests:
  click: {rate: 6944/s}
  create: {rate: 69/s}
run: {warmup: 1s, duration: 10s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [web]}
  web:      {kind: service, machines: 6, calls: [{to: cache, for: click}, {to: clicks, for: click, wait: false}, {to: links, for: create}]}
  cache:    {kind: cache, machines: 2, hits: 0.9, misses: [links]}
  links:    {kind: database, machines: 1}
  clicks:   {kind: queue, machines: 2}
