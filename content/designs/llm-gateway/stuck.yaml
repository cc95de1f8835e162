# 3% of calls get stuck. They have slots of their own here, so this shows what they do to latency, not to capacity.
requests:
  chat: {rate: 104/s, timeout: 40s, objective: {p99: 20s}}
run: {warmup: 60s, duration: 15m}
entry: gateway
components:
  gateway: {kind: service, machines: 2, calls: [model]}
  model:   {kind: pool, servers: 1000, calls: [{choose: [{to: gpus, share: 0.97}, {to: stuck, share: 0.03}]}]}
  gpus:    {kind: model, machines: 46, service: exponential 2s}
  stuck:   {servers: 1000, service: exponential 30s}
