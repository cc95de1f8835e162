# Four shards that can handle 500 queries a second each. The hottest key adds to the first one's share.
load: {rate: 1200/s}
run: {warmup: 5s, duration: 60s}
entry: router
components:
  router:
    servers: 8
    service: constant 0.1ms
    choose: [{to: one, share: 0.55}, {to: two, share: 0.15}, {to: three, share: 0.15}, {to: four, share: 0.15}]
  one: {servers: 5, service: exponential 10ms, queue: 50}
  two: {servers: 5, service: exponential 10ms, queue: 50}
  three: {servers: 5, service: exponential 10ms, queue: 50}
  four: {servers: 5, service: exponential 10ms, queue: 50}
