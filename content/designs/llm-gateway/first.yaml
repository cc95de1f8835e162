# Chats go straight to the GPUs. Workers take batch prompts from a queue, and each slot of theirs waits for one answer.
requests:
  chat: {rate: 104/s, timeout: 40s, objective: {p99: 20s}}
  batch: {rate: 21/s}
run: {warmup: 30s, duration: 10m}
entry: gateway
components:
  gateway: {kind: service, machines: 2, calls: [{to: gpus, for: chat}, {to: workers, for: batch, wait: false}]}
  workers: {kind: worker, machines: 200, blocking: true, calls: [gpus]}
  gpus:    {kind: model, machines: 64, service: exponential 2s}
