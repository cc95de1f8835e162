# A database that can handle 400 queries a second, behind a cache that gets 2,000 requests.
load: {rate: 2000/s}
run: {warmup: 5s, duration: 60s}
entry: cache
components:
  cache: {servers: 8, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
  db: {servers: 8, service: exponential 20ms, queue: 50}
