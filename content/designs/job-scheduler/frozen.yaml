# A tenth of the urgent runs, while 15% of calls land on a server that's frozen for 15 seconds on average.
load: {rate: 104/s}
run: {warmup: 60s, duration: 2m}
entry: timer
components:
  timer:   {kind: service, machines: 2, calls: [{to: workers, wait: false}]}
  workers: {servers: 4, service: exponential 20ms, calls: [owners]}
  owners:  {kind: pool, servers: 10000, calls: [{choose: [{to: healthy, share: 0.85}, {to: frozen, share: 0.15}]}, commit]}
  healthy: {servers: 10000, service: exponential 300ms}
  frozen:  {servers: 10000, service: exponential 15s}
  commit:  {servers: 10000, service: constant 1ms, effect: job}
