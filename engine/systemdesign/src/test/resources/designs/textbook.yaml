# The components of a usual design for each system, sized for a senior's numbers.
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
  rides: {kind: service, machines: 2, calls: [orders]}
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
booking-system:
  lb: {kind: balancer, machines: 2, calls: [{to: cal, for: calendar}, {to: booking, for: book}, {to: prices, for: price}]}
  cal: {kind: service, machines: 6, calls: [{to: cache, timeout: 20ms, fallback: replicas}]}
  booking: {kind: service, machines: 2, calls: [{to: db}, {to: payq}]}
  prices: {kind: service, machines: 2, calls: [{to: priceq}]}
  cache: {kind: cache, machines: 3, misses: [{to: replicas}]}
  replicas: {kind: database, machines: 4}
  db: {kind: database, machines: 2, calls: [{to: replicas, wait: false}]}
  payq: {kind: queue, machines: 2, calls: [{to: payers, wait: false}]}
  priceq: {kind: queue, machines: 2, calls: [{to: pricers, wait: false}]}
  payers: {kind: worker, machines: 2, calls: [{to: psp, key: true, timeout: 3s, retries: 2}, {to: db}]}
  pricers: {kind: worker, machines: 2, calls: [{to: db}]}
  psp: {kind: external, machines: 1}
connections-graph:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 3, calls: [{to: cache, for: distance}, {to: db, for: connect}, {to: graph, for: connect, timeout: 80ms, retries: 2}]}
  cache: {kind: cache, machines: 2, misses: [{to: graph, timeout: 80ms, retries: 2}]}
  graph: {kind: index, machines: 14}
  db: {kind: database, machines: 2}
crypto-exchange:
  lb: {kind: balancer, machines: 2, calls: [{to: prices, for: book}, {to: gw, for: order}, {to: gw, for: listing}]}
  prices: {kind: service, machines: 4, calls: [{to: books}]}
  books: {kind: cache, machines: 3}
  gw: {kind: service, machines: 3, calls: [{to: log, for: order}, {to: llog, for: listing}]}
  log: {kind: queue, machines: 2, calls: [{to: match, wait: false}]}
  llog: {kind: queue, machines: 2, calls: [{to: lmatch, wait: false}]}
  match: {kind: worker, machines: 5, calls: [{to: books}, {to: results}]}
  lmatch: {kind: worker, machines: 2, calls: [{to: books}, {to: results}]}
  results: {kind: queue, machines: 2, calls: [{to: settle, wait: false}]}
  settle: {kind: worker, machines: 8, calls: [{to: ledger}]}
  ledger: {kind: database, machines: 2}
crypto-wallet:
  lb: {kind: balancer, machines: 2, calls: [{to: api, for: balance}, {to: api, for: withdraw}, {to: watcher, for: deposit}]}
  api: {kind: service, machines: 3, calls: [{to: ledger}, {to: outq, for: withdraw}]}
  watcher: {kind: service, machines: 2, calls: [{to: inq}]}
  ledger: {kind: database, machines: 3}
  outq: {kind: queue, machines: 2, calls: [{to: senders, wait: false}]}
  inq: {kind: queue, machines: 2, calls: [{to: crediters, wait: false}]}
  senders: {kind: worker, machines: 2, calls: [{to: risk}, {to: signer, key: true, timeout: 10s, retries: 2, backoff: 1s}, {to: ledger}]}
  risk: {kind: service, machines: 2}
  crediters: {kind: worker, machines: 2, calls: [{to: ledger}]}
  signer: {kind: external, machines: 1}
event-pipeline:
  lb: {kind: balancer, machines: 2, calls: [{to: ingest, for: upload}, {to: dash, for: query}]}
  ingest: {kind: service, machines: 2, calls: [{to: log}]}
  dash: {kind: service, machines: 2, calls: [{to: counts}]}
  log: {kind: queue, machines: 3, calls: [{to: counters, wait: false}]}
  counters: {kind: worker, machines: 17, calls: [{to: archive, key: true}, {to: counts, key: true}]}
  counts: {kind: index, machines: 4}
  archive: {kind: storage, machines: 2}
job-scheduler:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 3, calls: [{to: db}, {to: q, for: urgent}, {to: fq, for: flexible}]}
  db: {kind: database, machines: 2}
  q: {kind: queue, machines: 2, calls: [{to: run, wait: false}]}
  fq: {kind: queue, machines: 2, calls: [{to: frun, wait: false}]}
  run: {kind: worker, machines: 8, calls: [{to: owner, timeout: 2s, retries: 2, backoff: 200ms, key: true}, {to: db}]}
  frun: {kind: worker, machines: 2, calls: [{to: owner, timeout: 2s, retries: 2, backoff: 200ms, key: true}, {to: db}]}
  owner: {kind: external}
llm-gateway:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 2, calls: [{to: limits, for: chat}, {to: gpus, for: chat, timeout: 12s, retries: 2}, {to: usage, for: chat}, {to: batchq, for: batch}]}
  limits: {kind: cache, machines: 2}
  usage: {kind: database, machines: 2}
  batchq: {kind: queue, machines: 2, calls: [{to: feeders, wait: false}]}
  feeders: {kind: worker, machines: 20, calls: [{to: batchgpus, timeout: 15s, retries: 2}, {to: usage}]}
  gpus: {kind: model, machines: 52}
  batchgpus: {kind: model, machines: 14}
metrics-alerts:
  lb: {kind: balancer, machines: 2, calls: [{to: ingest, for: report}, {to: query, for: graph}, {to: rules, for: rule}]}
  ingest: {kind: service, machines: 3, calls: [{to: recent}, {to: log}]}
  log: {kind: queue, machines: 2, calls: [{to: cold, wait: false}]}
  cold: {kind: worker, machines: 5, calls: [{to: tsdb, timeout: 2s, retries: 2}]}
  recent: {kind: cache, machines: 3}
  tsdb: {kind: database, machines: 4}
  query: {kind: service, machines: 6, calls: [{to: results}]}
  results: {kind: cache, machines: 3, misses: [{to: recent}, {to: tsdb, timeout: 500ms, required: false}]}
  rules: {kind: service, machines: 2, calls: [{to: recent}, {to: pager, share: 0.001}]}
  pager: {kind: external}
nearby-drivers:
  lb: {kind: balancer, machines: 2, calls: [{to: search, for: search}, {to: ingest, for: position}]}
  search: {kind: service, machines: 7, calls: [{to: geo}]}
  ingest: {kind: service, machines: 5, calls: [{to: geo}, {to: log, wait: false}]}
  geo: {kind: index, machines: 6}
  log: {kind: queue, machines: 2, calls: [{to: archivers, wait: false}]}
  archivers: {kind: worker, machines: 3, calls: [{to: archive, share: 0.01}]}
  archive: {kind: storage, machines: 2}
order-processing:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 3, calls: [{to: orders}, {to: q, for: order}, {to: lq, for: launch}]}
  orders: {kind: database, machines: 2}
  q: {kind: queue, machines: 2, calls: [{to: saga, wait: false}]}
  lq: {kind: queue, machines: 2, calls: [{to: lsaga, wait: false}]}
  saga: {kind: worker, machines: 4, calls: [{to: inventory}, {to: payments}, {to: orders}]}
  lsaga: {kind: worker, machines: 2, calls: [{to: inventory}, {to: payments}, {to: orders}]}
  inventory: {kind: service, machines: 3, calls: [{to: stock}]}
  stock: {kind: database, machines: 2}
  payments: {kind: service, machines: 3, calls: [{to: paydb}, {to: card, timeout: 10s, retries: 2, backoff: 1s, key: true}]}
  paydb: {kind: database, machines: 2}
  card: {kind: external}
payment-processing:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 3, calls: [{to: db}, {to: checkouts, for: pay, share: 0.995}, {to: renewals, for: pay, share: 0.005}]}
  db: {kind: database, machines: 2}
  checkouts: {kind: queue, machines: 2, calls: [{to: chargers, wait: false}]}
  renewals: {kind: queue, machines: 2, calls: [{to: billers, wait: false}]}
  chargers: {kind: worker, machines: 4, calls: [{to: psp, timeout: 10s, retries: 2, backoff: 1s, key: true}, {to: db}]}
  billers: {kind: worker, machines: 2, calls: [{to: psp, timeout: 10s, retries: 2, backoff: 1s, key: true}, {to: db}]}
  psp: {kind: external, machines: 1}
recommendations:
  lb: {kind: balancer, machines: 2, calls: [{to: pages, for: page}, {to: clicks, for: click}]}
  pages: {kind: service, machines: 4, calls: [{to: ann}, {to: fc, timeout: 120ms, required: false}, {to: ranker, timeout: 120ms, required: false}]}
  ann: {kind: index, machines: 14}
  fc: {kind: cache, machines: 4, misses: [{to: fdb}]}
  fdb: {kind: database, machines: 2}
  ranker: {kind: model, machines: 14}
  clicks: {kind: service, machines: 2, calls: [{to: q}]}
  q: {kind: queue, machines: 2, calls: [{to: w, wait: false}]}
  w: {kind: worker, machines: 2, calls: [{to: lake}]}
  lake: {kind: storage, machines: 2}
route-planning:
  lb: {kind: balancer, machines: 2, calls: [{to: api, for: route}, {to: hook, for: notice}]}
  api: {kind: service, machines: 3, calls: [{to: routes}]}
  routes: {kind: cache, machines: 2, misses: [{to: engine}]}
  engine: {kind: index, machines: 8}
  hook: {kind: service, machines: 2, calls: [{to: q}]}
  q: {kind: queue, machines: 2, calls: [{to: fetch, wait: false}]}
  fetch: {kind: worker, machines: 2, calls: [{to: provider, timeout: 2s, required: false}, {to: speeds}]}
  speeds: {kind: storage, machines: 2, calls: [{to: engine, wait: false}]}
  provider: {kind: external}
stay-search:
  lb: {kind: balancer, machines: 2, calls: [{to: search, for: search}, {to: writes, for: book}, {to: writes, for: edit}, {to: importer, for: import}]}
  search: {kind: service, machines: 2, calls: [{to: index}]}
  writes: {kind: service, machines: 2, calls: [{to: db}, {to: fast}]}
  importer: {kind: service, machines: 2, calls: [{to: bulk}]}
  fast: {kind: queue, machines: 2, calls: [{to: indexers, wait: false}]}
  bulk: {kind: queue, machines: 2, calls: [{to: bulkers, wait: false}]}
  indexers: {kind: worker, machines: 2, calls: [{to: index}]}
  bulkers: {kind: worker, machines: 3, calls: [{to: db}, {to: index}]}
  db: {kind: database, machines: 2}
  index: {kind: index, machines: 7}
surge-pricing:
  lb: {kind: balancer, machines: 2, calls: [{to: api, for: quote}, {to: api, for: order}, {to: ingest, for: event}]}
  api: {kind: service, machines: 2, calls: [{to: mult, for: quote}, {to: db, for: order}]}
  ingest: {kind: service, machines: 8, calls: [{to: q}]}
  q: {kind: queue, machines: 2, calls: [{to: count, wait: false}]}
  count: {kind: worker, machines: 7, calls: [{to: pricer, share: 0.1, wait: false}]}
  pricer: {kind: worker, machines: 2, calls: [{to: model, timeout: 200ms, required: false}, {to: mult}, {to: db}]}
  model: {kind: model, machines: 2}
  mult: {kind: cache, machines: 2}
  db: {kind: database, machines: 2}
webhook-delivery:
  lb: {kind: balancer, machines: 2, calls: [{to: api}]}
  api: {kind: service, machines: 3, calls: [{to: db}, {to: q, for: event}, {to: bq, for: batch}]}
  db: {kind: database, machines: 3}
  q: {kind: queue, machines: 2, calls: [{to: send, wait: false}]}
  bq: {kind: queue, machines: 2, calls: [{to: bsend, wait: false}]}
  send: {kind: worker, machines: 5, calls: [{to: merchant, timeout: 10s, fallback: rq}, {to: db}]}
  bsend: {kind: worker, machines: 2, calls: [{to: merchant, timeout: 10s, fallback: rq}, {to: db}]}
  merchant: {kind: external}
  rq: {kind: queue, machines: 2, calls: [{to: resend, wait: false}]}
  resend: {kind: worker, machines: 2, calls: [{to: merchant, timeout: 10s, retries: 2, backoff: 1s}, {to: db}]}
ad-clicks:
  lb: {kind: balancer, machines: 3, calls: [{to: clicks, for: click}, {to: analytics, for: report}]}
  clicks: {kind: service, machines: 12, calls: [{to: redis, timeout: 20ms, required: false}, kafka]}
  redis: {kind: cache, machines: 3}
  kafka: {kind: queue, machines: 3, calls: [{to: flink, wait: false}, {to: lake, share: 0.001, wait: false}]}
  flink: {kind: worker, machines: 6, calls: [{to: olap, share: 0.1}]}
  lake: {kind: storage, machines: 2}
  analytics: {kind: service, machines: 2, calls: [olap]}
  olap: {kind: database, machines: 2}
cloud-drive:
  lb: {kind: balancer, machines: 6, calls: [{to: api, for: sync}, {to: api, for: commit}, {to: blocks, for: upload}, {to: cdn, for: download}]}
  api: {kind: service, machines: 24, calls: [{to: cache, for: sync}, {to: db, for: commit}, {to: notifier, for: commit, wait: false}]}
  blocks: {kind: service, machines: 3, calls: [s3]}
  cdn: {kind: cdn, machines: 4, misses: [s3]}
  s3: {kind: storage, machines: 12}
  cache: {kind: cache, machines: 5, misses: [db]}
  db: {kind: database, machines: 5}
  notifier: {kind: sockets, machines: 110}
distributed-crawler:
  frontier: {kind: queue, machines: 3, calls: [{to: fetchers, wait: false}]}
  fetchers: {kind: worker, machines: 40, calls: [redis, {to: web, timeout: 10s, retries: 2}, html, parsing]}
  redis: {kind: cache, machines: 3, misses: [db]}
  web: {kind: external}
  html: {kind: storage, machines: 20}
  parsing: {kind: queue, machines: 3, calls: [{to: parsers, wait: false}]}
  parsers: {kind: worker, machines: 40, calls: [html, {to: text, share: 0.7}, db, frontier]}
  text: {kind: storage, machines: 8}
  db: {kind: database, machines: 10}
live-comments:
  lb: {kind: balancer, machines: 5, calls: [{to: cdn, for: history}, {to: api, for: comment}]}
  cdn: {kind: cdn, machines: 10, misses: [api]}
  api: {kind: service, machines: 20, calls: [db, {to: pubsub, for: comment}]}
  db: {kind: database, machines: 12}
  pubsub: {kind: queue, machines: 3, calls: [{to: sse, wait: false}]}
  sse: {kind: sockets, machines: 110}
notification-service:
  lb: {kind: balancer, machines: 2, calls: [api]}
  api: {kind: service, machines: 9, calls: [db, {to: high, for: alert}, {to: low, for: promotion}]}
  high: {kind: queue, machines: 2, calls: [{to: fast, wait: false}]}
  low: {kind: queue, machines: 2, calls: [{to: slow, wait: false}]}
  fast: {kind: worker, machines: 5, calls: [settings, {to: push, share: 0.5}, {to: sms, share: 0.5}, db]}
  slow: {kind: worker, machines: 20, calls: [settings, {to: push, share: 0.7}, {to: email, share: 0.3}, db]}
  settings: {kind: cache, machines: 2, misses: [db]}
  db: {kind: database, machines: 7}
  push: {kind: external}
  sms: {kind: external}
  email: {kind: external}
top-videos:
  lb: {kind: balancer, machines: 11, calls: [{to: kafka, for: view}, {to: api, for: list}]}
  kafka: {kind: queue, machines: 6, calls: [{to: flink, wait: false}]}
  flink: {kind: worker, machines: 28, calls: [{to: db, share: 0.05}]}
  db: {kind: database, machines: 10}
  cron: {kind: scheduler, every: 1m, jobs: 4, calls: [db, redis]}
  api: {kind: service, machines: 4, calls: [redis]}
  redis: {kind: cache, machines: 2}
availability-calendar:
  balancer:  {kind: balancer, machines: 2, calls: [api]}
  api:       {kind: service, machines: 4, calls: [{to: calendars, for: [view, edit]}, {to: indexers, for: edit, wait: false}, {to: feeds, for: import}]}
  feeds:     {kind: queue, machines: 2, calls: [{to: importers, wait: false}]}
  importers: {kind: worker, machines: 2, calls: [calendars, {to: search, retries: 2, backoff: 1s, key: true}]}
  indexers:  {kind: worker, machines: 2, calls: [calendars, {to: search, retries: 2, backoff: 1s, key: true}]}
  calendars: {kind: database, machines: 2}
  search:    {kind: index, machines: 2, service: exponential 2ms}
chain-reorganisations:
  balancer:         {kind: balancer, machines: 2, calls: [api]}
  api:              {kind: service, machines: 3, calls: [{to: ledger, for: balance}, {to: granite-queue, for: granite}, {to: quartz-queue, for: quartz}]}
  granite-queue:    {kind: queue, machines: 2, calls: [{to: granite-follower, wait: false}]}
  quartz-queue:     {kind: queue, machines: 2, calls: [{to: quartz-follower, wait: false}]}
  granite-follower: {kind: worker, machines: 2, calls: [{to: nodes, timeout: 10s, retries: 2, backoff: 1s}, {to: ledger, key: true}]}
  quartz-follower:  {kind: worker, machines: 2, calls: [{to: nodes, timeout: 10s, retries: 2, backoff: 1s}, {to: ledger, key: true}]}
  ledger:           {kind: database, machines: 2}
  nodes:            {kind: external, servers: 100000, service: exponential 40ms}
idempotent-api:
  balancer: {kind: balancer, machines: 2, calls: [api]}
  api:      {kind: service, machines: 4, calls: [{to: finished, for: read}, {to: db, for: create}, {to: buyers, for: create, wait: false}]}
  finished: {kind: cache, machines: 2, hits: 0.9, misses: [db]}
  buyers:   {kind: worker, machines: 2, calls: [{to: carrier, timeout: 8s, retries: 2, backoff: 1s, key: true}, db]}
  db:       {kind: database, machines: 2}
  carrier:  {kind: external, servers: 100000, service: exponential 400ms, effect: purchase}
price-suggestions:
  balancer:    {kind: balancer, machines: 2, calls: [api]}
  api:         {kind: service, machines: 3, calls: [{to: suggestions, for: view}, {to: urgent, for: change}, {to: batch, for: refresh}]}
  urgent:      {kind: queue, machines: 2, calls: [{to: repricers, wait: false}]}
  batch:       {kind: queue, machines: 2, calls: [{to: nightly, wait: false}]}
  repricers:   {kind: worker, machines: 2, service: exponential 20ms, calls: [{to: model, timeout: 10s, retries: 2, backoff: 1s}, {to: suggestions, key: true}]}
  nightly:     {kind: worker, machines: 3, service: exponential 20ms, calls: [{to: model, timeout: 10s, retries: 2, backoff: 1s}, {to: suggestions, key: true}]}
  model:       {kind: model, machines: 2, service: exponential 5ms}
  suggestions: {kind: database, machines: 2}
transaction-verification:
  balancer:  {kind: balancer, machines: 2, calls: [api]}
  api:       {kind: service, machines: 2, calls: [db, {to: senders, for: send, wait: false}, {to: bumpers, for: bump, wait: false}]}
  senders:   {kind: worker, machines: 2, service: exponential 10ms, calls: [{to: screening, timeout: 10s, retries: 2, backoff: 1s}, db, signer, db, nodes]}
  bumpers:   {kind: worker, machines: 2, service: exponential 10ms, calls: [{to: screening, timeout: 10s, retries: 2, backoff: 1s}, signer, db, nodes]}
  signer:    {kind: service, machines: 2}
  nodes:     {kind: service, machines: 2}
  db:        {kind: database, machines: 2}
  screening: {kind: external, servers: 100000, service: exponential 120ms}
transfer-between-services:
  balancer:   {kind: balancer, machines: 2, calls: [api]}
  api:        {kind: service, machines: 2, calls: [transfers, {to: saga, for: transfer, wait: false}, {to: batch-saga, for: scheduled, wait: false}]}
  saga:       {kind: worker, machines: 2, service: exponential 10ms, calls: [accounts, {to: cards, timeout: 10s, retries: 2, backoff: 1s, key: true}, transfers, accounts, fees]}
  batch-saga: {kind: worker, machines: 2, service: exponential 10ms, calls: [accounts, {to: cards, timeout: 10s, retries: 2, backoff: 1s, key: true}, transfers, accounts, fees]}
  accounts:   {kind: service, machines: 3, service: exponential 1ms, calls: [balances]}
  fees:       {kind: service, machines: 2, service: exponential 1ms, calls: [fee-ledger]}
  transfers:  {kind: database, machines: 2}
  balances:   {kind: database, machines: 2}
  fee-ledger: {kind: database, machines: 2}
  cards:      {kind: external, servers: 100000, service: exponential 150ms, effect: load}
