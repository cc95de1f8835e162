# A balancer picks one of four servers at random. Each can handle 400 requests a second, until the fourth gets slow.
load: {rate: 800/s}
run: {warmup: 5s, duration: 2m}
entry: balancer
components:
  balancer:
    servers: 4
    service: constant 0.1ms
    choose: [{to: one, share: 0.25}, {to: two, share: 0.25}, {to: three, share: 0.25}, {to: four, share: 0.25}]
  one: {servers: 8, service: exponential 20ms, queue: 50}
  two: {servers: 8, service: exponential 20ms, queue: 50}
  three: {servers: 8, service: exponential 20ms, queue: 50}
  four: {servers: 8, service: exponential 100ms, queue: 50}
