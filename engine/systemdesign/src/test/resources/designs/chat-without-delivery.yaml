load: {rate: 5800/s}
components:
  balancer: {kind: balancer, servers: 4, service: constant 0.1ms, calls: [{to: service}]}
  service: {kind: service, servers: 100, service: exponential 5ms, calls: [{to: database}]}
  database: {kind: database, servers: 100, service: exponential 10ms, queue: 320}
entry: balancer
