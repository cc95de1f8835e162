load: {rate: 7000/s}
components:
  balancer: {kind: balancer, servers: 4, service: constant 0.1ms, calls: [{to: service}]}
  service: {kind: service, servers: 64, service: exponential 5ms, calls: [{to: cache, for: click}, {to: db, for: create}]}
  cache: {kind: cache, servers: 4, service: constant 0.2ms, hits: 0.9, misses: [{to: cache-2}]}
  cache-2: {kind: cache, servers: 2, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
  db: {kind: database, servers: 64, service: exponential 10ms, queue: 640}
entry: balancer
