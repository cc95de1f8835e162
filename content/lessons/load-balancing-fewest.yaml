# The servers of load-balancing.yaml, behind a balancer that picks the one with the fewest open requests.
load: {rate: 800/s}
run: {warmup: 5s, duration: 2m}
entry: balancer
components:
  balancer:
    servers: 4
    service: constant 0.1ms
    balance: [{to: one}, {to: two}, {to: three}, {to: four}]
  one: {servers: 8, service: exponential 20ms, queue: 50}
  two: {servers: 8, service: exponential 20ms, queue: 50}
  three: {servers: 8, service: exponential 20ms, queue: 50}
  four: {servers: 8, service: exponential 100ms, queue: 50}
