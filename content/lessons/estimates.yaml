# One worker that can handle 100 requests a second. The run is long because waits vary a lot near the limit.
load: {rate: 50/s}
run: {warmup: 60s, duration: 3600s}
entry: api
components:
  api: {servers: 1, service: exponential 10ms}
