# A chat whose call gets stuck waits until the client hangs up: there's no timeout.
requests:
  chat: {rate: 104/s}
  batch: {rate: 21/s}
run: {warmup: 20s, duration: 120s}
entry: balancer
components:
  balancer: {kind: balancer, machines: 2, calls: [gateway]}
  gateway:
    kind: service
    machines: 2
    calls:
      - limits
      - {to: model, for: chat}
      - {to: usage, for: chat}
      - {to: prompts, for: batch}
  limits:  {kind: cache, machines: 2}
  prompts: {kind: queue, machines: 2, calls: [{to: workers, wait: false}]}
  workers: {kind: worker, machines: 15, service: exponential 2s, calls: [{to: model, timeout: 20s, retries: 2, backoff: 1s}, usage]}
  model:   {kind: model, machines: 64, service: exponential 2s}
  usage:   {kind: database, machines: 2}
