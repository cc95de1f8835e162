# The components of a usual design for each system, sized for about 7,000 requests a second.
url-shortener:
  lb: {kind: balancer, machines: 2, calls: [{to: read, share: 0.99}, {to: write, share: 0.01}]}
  read: {kind: service, machines: 6, calls: [redis]}
  write: {kind: service, machines: 2, calls: [db]}
  redis: {kind: cache, machines: 3, misses: [db]}
  db: {kind: database, machines: 3}
chat-system:
  lb: {kind: balancer, machines: 2, calls: [{to: ws, for: send}, {to: api, for: history}]}
  ws: {kind: sockets, machines: 24, calls: [chat]}
  chat: {kind: service, machines: 5, calls: [cassandra, {to: kafka, wait: false}]}
  api: {kind: service, machines: 2, calls: [recent]}
  recent: {kind: cache, machines: 2, misses: [cassandra]}
  kafka: {kind: queue, machines: 2, calls: [{to: fanout, wait: false}]}
  fanout: {kind: worker, machines: 10, calls: [presence, {to: apns, share: 0.3, wait: false}]}
  presence: {kind: cache, machines: 3, misses: [cassandra]}
  apns: {kind: external}
  cassandra: {kind: database, machines: 3}
distributed-cache:
  lb: {kind: balancer, machines: 2, calls: [app]}
  app: {kind: service, machines: 6, calls: [ring]}
  ring: {kind: cache, machines: 4, misses: [db]}
  db: {kind: database, machines: 4}
news-feed:
  lb: {kind: balancer, machines: 2, calls: [{to: feeds, share: 0.98}, {to: posts, share: 0.02}]}
  feeds: {kind: service, machines: 6, calls: [timelines, hot]}
  timelines: {kind: cache, machines: 3, misses: [db]}
  hot: {kind: memory, misses: [contents]}
  contents: {kind: cache, machines: 2, misses: [db]}
  posts: {kind: service, machines: 2, calls: [db, {to: kafka, wait: false}]}
  kafka: {kind: queue, machines: 2, calls: [{to: fanout, wait: false}]}
  fanout: {kind: worker, machines: 3, calls: [timelines]}
  db: {kind: database, machines: 5}
rate-limiter:
  lb: {kind: balancer, machines: 2, calls: [limiter]}
  limiter: {kind: service, machines: 4, calls: [plans, {to: redis, timeout: 5ms, required: false}]}
  plans: {kind: memory, misses: [{to: db, timeout: 20ms, required: false}]}
  redis: {kind: cache, machines: 3}
  db: {kind: database, machines: 2}
ride-hailing:
  lb: {kind: balancer, machines: 2, calls: [{to: location, share: 0.66}, {to: nearby, share: 0.33}, {to: rides, share: 0.01}]}
  location: {kind: service, machines: 5, calls: [geo]}
  nearby: {kind: service, machines: 3, calls: [geo, {to: maps, timeout: 80ms, fallback: rough}]}
  rough: {kind: service, machines: 2}
  rides: {kind: service, machines: 2, calls: [{to: orders, wait: false}]}
  orders: {kind: queue, machines: 2, calls: [{to: matcher, wait: false}]}
  matcher: {kind: worker, machines: 2, calls: [geo, db]}
  geo: {kind: cache, machines: 4}
  maps: {kind: external}
  db: {kind: database, machines: 2}
search-engine:
  lb: {kind: balancer, machines: 2, calls: [api]}
  api: {kind: service, machines: 6, calls: [{to: trie, for: suggest}, {to: results, for: search}, {to: kafka, for: change, wait: false}]}
  trie: {kind: memory}
  results: {kind: cache, machines: 2, misses: [{to: shards, times: 4, parallel: true}]}
  kafka: {kind: queue, machines: 2, calls: [{to: indexer, wait: false}]}
  indexer: {kind: worker, machines: 2, calls: [shards]}
  shards: {kind: index, machines: 8}
video-streaming:
  cdn: {kind: cdn, machines: 4, misses: [lb]}
  lb: {kind: balancer, machines: 2, calls: [{to: shield, for: segment}, {to: api, for: position}]}
  shield: {kind: cache, machines: 3, misses: [s3]}
  s3: {kind: storage, machines: 2}
  api: {kind: service, machines: 2, calls: [{to: db, wait: false}]}
  db: {kind: database, machines: 2}
payment-processing:
  lb: {kind: balancer, machines: 2, calls: [api]}
  api: {kind: service, machines: 3, calls: [db, {to: queue, for: pay, wait: false}]}
  queue: {kind: queue, machines: 2, calls: [workers]}
  workers: {kind: worker, machines: 4, calls: [{to: bank, timeout: 8s, retries: 2, key: true}, db]}
  db: {kind: database, machines: 2}
  bank: {kind: external}
