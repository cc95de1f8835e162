# Fails when the push service hangs: the sender waits until the notification is out.
requests:
  history: {rate: 1157/s}
  send: {rate: 4630/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [gateway]}
  gateway:   {kind: sockets, machines: 20, calls: [chat]}
  chat:      {kind: service, machines: 5, calls: [messages, {to: delivery, for: send, wait: true}]}
  messages:  {kind: database, machines: 3}
  delivery:  {kind: worker, machines: 9, calls: [directory, {to: push, share: 0.3}]}
  directory: {kind: cache, machines: 3, hits: 0.9, misses: [sessions]}
  sessions:  {kind: database, machines: 2}
  push:      {kind: external, servers: 1000}
