# A dead server attracts the traffic.
#
# The load balancer prefers the server with the fewest open requests. At 1:00, one of four servers
# starts to answer every request with an error, at once. So it always has the fewest open requests, and
# gets far more than a quarter of them. A balancer that chooses at random loses a quarter.
load: {rate: 900/s}
run: {warmup: 10s, duration: 2m}
entry: balancer
components:
  balancer:
    servers: 4
    service: constant 0.1ms
    balance: [{to: one}, {to: two}, {to: three}, {to: four}]
  one: {servers: 8, service: exponential 20ms}
  two: {servers: 8, service: exponential 20ms}
  three: {servers: 8, service: exponential 20ms}
  four: {servers: 8, service: exponential 20ms}
events:
  - {at: 1m, component: four, set: {errors: 100%}}
