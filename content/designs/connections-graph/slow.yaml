# Five machines, while a replica struggles: 7% of calls take 300 ms instead of 20.
requests:
  distance: {rate: 1736/s, timeout: 2s}
run: {warmup: 2s, duration: 30s}
entry: api
components:
  api:        {kind: service, machines: 3, calls: [{to: networks, parallel: true}, shards]}
  networks:   {kind: cache, machines: 2, hits: 0.6, misses: [shards]}
  shards:     {servers: 160, blocking: true, service: constant 0.01ms, calls: [{choose: [{to: healthy, share: 0.93}, {to: struggling, share: 0.07}]}]}
  healthy:    {servers: 160, service: exponential 20ms}
  struggling: {servers: 160, service: exponential 300ms}
