# One link doubles the traffic. The owner is the cache machine that holds it.
requests:
  click: {rate: 6944/s}
  viral: {rate: 6944/s}
run: {warmup: 1s, duration: 5s}
entry: web
components:
  web:   {kind: service, machines: 12, calls: [{to: cache, for: click}, {to: owner, for: viral}]}
  cache: {kind: cache, machines: 9, hits: 0.9, misses: [links]}
  owner: {kind: cache, machines: 1}
  links: {kind: database, machines: 2}
