# Sized for rush hour, when nine requests in ten are positions. A crowd's searches overload the servers that both share.
requests:
  search: {rate: 694/s}
  position: {rate: 6000/s}
run: {warmup: 2s, duration: 20s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [api]}
  api:       {kind: service, machines: 6, calls: [grid, {to: archivers, for: position, wait: false}]}
  grid:      {kind: index, machines: 4, service: exponential 2ms}
  archivers: {kind: worker, machines: 3, service: exponential 1ms, calls: [{to: archive, share: 0.01}]}
  archive:   {kind: storage, machines: 2}
