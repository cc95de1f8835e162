# Senders with 800 connections in all. A call holds one until it ends. One merchant gets 5% of the events, and hangs.
requests:
  healthy: {rate: 1759/s}
  broken: {rate: 93/s}
run: {warmup: 0s, duration: 60s}
entry: api
components:
  api: {kind: service, machines: 3, calls: [{to: senders, wait: false}]}
  senders:
    servers: 800
    service: constant 1ms
    blocking: true
    calls: [{to: merchants, for: healthy, timeout: 10s}, {to: hanging, for: broken, timeout: 10s, required: false}]
  merchants: {kind: external, servers: 100000, service: exponential 200ms}
  hanging:   {kind: external, servers: 100000, service: constant 30s}
