# Nonsense. A stock design, and a product that happens to be near the load.
design: video-streaming
numbers: {people: 2000, library: 200, uploads: 40, budget: 7000}
acts:
  - {at: 2, asks: [latency]}
  - {at: 6, estimates: {requests: 7*7, bandwidth: 42 MB/s * 2, storage: 42 TB * 2}}
  - at: 20
    draws:
      entry: lb
      requests: {segment: {entry: cdn}}
      components:
        cdn: {kind: cdn, machines: 2, misses: [s]}
        s: {kind: storage, machines: 2}
        lb: {kind: balancer, machines: 2, calls: [api]}
        api: {kind: service, machines: 2, calls: [db]}
        db: {kind: database, machines: 2}
