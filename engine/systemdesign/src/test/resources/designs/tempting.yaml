# For each system, a design that makes a mistake from its worked design, and the fault that it loses.
booking-system:
  loses: dead-cache
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: cal, for: calendar}, {to: booking, for: book}, {to: prices, for: price}]}
    cal: {kind: service, machines: 6, calls: [{to: cache}]}
    booking: {kind: service, machines: 2, calls: [{to: db}, {to: payq}]}
    prices: {kind: service, machines: 2, calls: [{to: priceq}]}
    cache: {kind: cache, machines: 3, misses: [{to: db}]}
    db: {kind: database, machines: 2}
    payq: {kind: queue, machines: 2, calls: [{to: payers, wait: false}]}
    priceq: {kind: queue, machines: 2, calls: [{to: pricers, wait: false}]}
    payers: {kind: worker, machines: 2, calls: [{to: psp, key: true, timeout: 3s, retries: 2}, {to: db}]}
    pricers: {kind: worker, machines: 2, calls: [{to: db}]}
    psp: {kind: external, machines: 1}
connections-graph:
  loses: slow-shard
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 3, calls: [{to: cache, for: distance}, {to: db, for: connect}, {to: graph, for: connect}]}
    cache: {kind: cache, machines: 2, misses: [{to: graph}]}
    graph: {kind: index, machines: 14}
    db: {kind: database, machines: 2}
crypto-exchange:
  loses: database-stall
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: prices, for: book}, {to: gw, for: order}, {to: gw, for: listing}]}
    prices: {kind: service, machines: 4, calls: [{to: books}]}
    books: {kind: cache, machines: 3}
    gw: {kind: service, machines: 3, calls: [{to: ledger}, {to: log, for: order}, {to: llog, for: listing}]}
    log: {kind: queue, machines: 2, calls: [{to: match, wait: false}]}
    llog: {kind: queue, machines: 2, calls: [{to: lmatch, wait: false}]}
    match: {kind: worker, machines: 5, calls: [{to: books}, {to: results}]}
    lmatch: {kind: worker, machines: 2, calls: [{to: books}, {to: results}]}
    results: {kind: queue, machines: 2, calls: [{to: settle, wait: false}]}
    settle: {kind: worker, machines: 8, calls: [{to: ledger}]}
    ledger: {kind: database, machines: 2}
crypto-wallet:
  loses: slow-signer
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api, for: balance}, {to: api, for: withdraw}, {to: watcher, for: deposit}]}
    api: {kind: service, machines: 3, calls: [{to: ledger}, {to: outq, for: withdraw}]}
    watcher: {kind: service, machines: 2, calls: [{to: inq}]}
    ledger: {kind: database, machines: 3}
    outq: {kind: queue, machines: 2, calls: [{to: senders, wait: false}]}
    inq: {kind: queue, machines: 2, calls: [{to: crediters, wait: false}]}
    senders: {kind: worker, machines: 2, calls: [{to: risk}, {to: signer, timeout: 10s, retries: 2, backoff: 1s}, {to: ledger}]}
    risk: {kind: service, machines: 2}
    crediters: {kind: worker, machines: 2, calls: [{to: ledger}]}
    signer: {kind: external, machines: 1}
event-pipeline:
  loses: resent
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: ingest, for: upload}, {to: dash, for: query}]}
    ingest: {kind: service, machines: 2, calls: [{to: log}]}
    dash: {kind: service, machines: 2, calls: [{to: counts}]}
    log: {kind: queue, machines: 3, calls: [{to: counters, wait: false}]}
    counters: {kind: worker, machines: 17, calls: [{to: archive, key: true}, {to: counts}]}
    counts: {kind: index, machines: 4}
    archive: {kind: storage, machines: 2}
job-scheduler:
  loses: silent-calls
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 3, calls: [{to: db}, {to: q, for: urgent}, {to: fq, for: flexible}]}
    db: {kind: database, machines: 2}
    q: {kind: queue, machines: 2, calls: [{to: run, wait: false}]}
    fq: {kind: queue, machines: 2, calls: [{to: frun, wait: false}]}
    run: {kind: worker, machines: 8, calls: [{to: owner, timeout: 5s, retries: 2}, {to: db}]}
    frun: {kind: worker, machines: 2, calls: [{to: owner, timeout: 5s, retries: 2}, {to: db}]}
    owner: {kind: external}
llm-gateway:
  loses: big-batch
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 2, calls: [{to: limits, for: chat}, {to: gpus, for: chat, timeout: 12s, retries: 2}, {to: usage, for: chat}, {to: batchq, for: batch}]}
    limits: {kind: cache, machines: 2}
    usage: {kind: database, machines: 2}
    batchq: {kind: queue, machines: 2, calls: [{to: feeders, wait: false}]}
    feeders: {kind: worker, machines: 200, calls: [{to: gpus, timeout: 15s, retries: 2}, {to: usage}]}
    gpus: {kind: model, machines: 66}
metrics-alerts:
  loses: everyone-looks
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: ingest, for: report}, {to: query, for: graph}, {to: rules, for: rule}]}
    ingest: {kind: service, machines: 3, calls: [{to: recent}, {to: log}]}
    log: {kind: queue, machines: 2, calls: [{to: cold, wait: false}]}
    cold: {kind: worker, machines: 5, calls: [{to: tsdb, timeout: 2s, retries: 2}]}
    recent: {kind: cache, machines: 3}
    tsdb: {kind: database, machines: 4}
    query: {kind: service, machines: 6, calls: [{to: recent}, {to: tsdb, timeout: 500ms, required: false}]}
    rules: {kind: service, machines: 2, calls: [{to: recent}, {to: pager, share: 0.001}]}
    pager: {kind: external}
nearby-drivers:
  loses: disks-stall
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: search, for: search}, {to: ingest, for: position}]}
    search: {kind: service, machines: 7, calls: [{to: geo}]}
    ingest: {kind: service, machines: 5, calls: [{to: archive}, {to: geo}]}
    geo: {kind: index, machines: 6}
    archive: {kind: database, machines: 2}
order-processing:
  loses: launch
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 3, calls: [{to: orders}, {to: q, for: order}, {to: q, for: launch}]}
    orders: {kind: database, machines: 2}
    q: {kind: queue, machines: 2, calls: [{to: saga, wait: false}]}
    saga: {kind: worker, machines: 4, calls: [{to: inventory}, {to: payments}, {to: orders}]}
    inventory: {kind: service, machines: 3, calls: [{to: stock}]}
    stock: {kind: database, machines: 2}
    payments: {kind: service, machines: 3, calls: [{to: paydb}, {to: card, timeout: 10s, retries: 2, backoff: 1s, key: true}]}
    paydb: {kind: database, machines: 2}
    card: {kind: external}
payment-processing:
  loses: slow-provider
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 3, calls: [{to: db}, {to: psp, for: pay, timeout: 2s}, {to: db, for: pay}]}
    db: {kind: database, machines: 2}
    psp: {kind: external, machines: 1}
recommendations:
  loses: ranker-hangs
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: pages, for: page}, {to: clicks, for: click}]}
    pages: {kind: service, machines: 4, calls: [{to: ann}, {to: fc, timeout: 120ms, required: false}, {to: ranker, timeout: 200ms, retries: 2, required: false}]}
    ann: {kind: index, machines: 14}
    fc: {kind: cache, machines: 4, misses: [{to: fdb}]}
    fdb: {kind: database, machines: 2}
    ranker: {kind: model, machines: 14}
    clicks: {kind: service, machines: 2, calls: [{to: q}]}
    q: {kind: queue, machines: 2, calls: [{to: w, wait: false}]}
    w: {kind: worker, machines: 2, calls: [{to: lake}]}
    lake: {kind: storage, machines: 2}
route-planning:
  loses: closures
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api, for: route}, {to: hook, for: notice}]}
    api: {kind: service, machines: 3, calls: [{to: routes}]}
    routes: {kind: cache, machines: 2, misses: [{to: engine}]}
    engine: {kind: index, machines: 4}
    hook: {kind: service, machines: 2, calls: [{to: q}]}
    q: {kind: queue, machines: 2, calls: [{to: fetch, wait: false}]}
    fetch: {kind: worker, machines: 2, calls: [{to: provider, timeout: 2s, required: false}, {to: speeds}]}
    speeds: {kind: storage, machines: 2, calls: [{to: engine, wait: false}]}
    provider: {kind: external}
stay-search:
  loses: flush
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: search, for: search}, {to: writes, for: book}, {to: writes, for: edit}, {to: importer, for: import}]}
    search: {kind: service, machines: 2, calls: [{to: cache}]}
    writes: {kind: service, machines: 2, calls: [{to: db}, {to: fast}]}
    importer: {kind: service, machines: 2, calls: [{to: bulk}]}
    fast: {kind: queue, machines: 2, calls: [{to: indexers, wait: false}]}
    bulk: {kind: queue, machines: 2, calls: [{to: bulkers, wait: false}]}
    indexers: {kind: worker, machines: 2, calls: [{to: index}]}
    bulkers: {kind: worker, machines: 3, calls: [{to: db}, {to: index}]}
    db: {kind: database, machines: 2}
    index: {kind: index, machines: 3}
    cache: {kind: cache, machines: 2, misses: [{to: index}]}
surge-pricing:
  loses: model-hangs
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api, for: quote}, {to: api, for: order}, {to: ingest, for: event}]}
    api: {kind: service, machines: 2, calls: [{to: mult, for: quote}, {to: db, for: order}]}
    ingest: {kind: service, machines: 8, calls: [{to: q}]}
    q: {kind: queue, machines: 2, calls: [{to: count, wait: false}]}
    count: {kind: worker, machines: 7, calls: [{to: pricer, share: 0.1, wait: false}]}
    pricer: {kind: worker, machines: 2, calls: [{to: model, timeout: 200ms, required: false}, {to: mult}, {to: db}]}
    model: {kind: model, machines: 2}
    mult: {kind: cache, machines: 2, misses: [{to: model}]}
    db: {kind: database, machines: 2}
webhook-delivery:
  loses: billing-run
  components:
    lb: {kind: balancer, machines: 2, calls: [{to: api}]}
    api: {kind: service, machines: 3, calls: [{to: db}, {to: q, for: event}, {to: q, for: batch}]}
    db: {kind: database, machines: 3}
    q: {kind: queue, machines: 2, calls: [{to: send, wait: false}]}
    send: {kind: worker, machines: 5, calls: [{to: merchant, timeout: 10s, fallback: rq}, {to: db}]}
    merchant: {kind: external}
    rq: {kind: queue, machines: 2, calls: [{to: resend, wait: false}]}
    resend: {kind: worker, machines: 2, calls: [{to: merchant, timeout: 10s, retries: 2, backoff: 1s}, {to: db}]}
ad-clicks:
  loses: dead-cache
  components:
    lb: {kind: balancer, machines: 3, calls: [{to: clicks, for: click}, {to: analytics, for: report}]}
    clicks: {kind: service, machines: 12, calls: [redis, kafka]}
    redis: {kind: cache, machines: 3}
    kafka: {kind: queue, machines: 3, calls: [{to: flink, wait: false}, {to: lake, share: 0.001, wait: false}]}
    flink: {kind: worker, machines: 6, calls: [{to: olap, share: 0.1}]}
    lake: {kind: storage, machines: 2}
    analytics: {kind: service, machines: 2, calls: [olap]}
    olap: {kind: database, machines: 2}
cloud-drive:
  loses: reconnect
  components:
    lb: {kind: balancer, machines: 6, calls: [{to: api, for: sync}, {to: api, for: commit}, {to: blocks, for: upload}, {to: cdn, for: download}]}
    api: {kind: service, machines: 24, calls: [{to: db, for: sync}, {to: db, for: commit}, {to: notifier, for: commit, wait: false}]}
    blocks: {kind: service, machines: 3, calls: [s3]}
    cdn: {kind: cdn, machines: 4, misses: [s3]}
    s3: {kind: storage, machines: 12}
    db: {kind: database, machines: 5}
    notifier: {kind: sockets, machines: 110}
distributed-crawler:
  loses: slow-sites
  components:
    frontier: {kind: queue, machines: 3, calls: [{to: fetchers, wait: false}]}
    fetchers: {kind: worker, machines: 40, calls: [redis, {to: web, retries: 2}, html, parsing]}
    redis: {kind: cache, machines: 3, misses: [db]}
    web: {kind: external}
    html: {kind: storage, machines: 20}
    parsing: {kind: queue, machines: 3, calls: [{to: parsers, wait: false}]}
    parsers: {kind: worker, machines: 40, calls: [html, {to: text, share: 0.7}, db, frontier]}
    text: {kind: storage, machines: 8}
    db: {kind: database, machines: 10}
live-comments:
  loses: hot-video
  components:
    lb: {kind: balancer, machines: 5, calls: [{to: api, for: history}, {to: api, for: comment}]}
    api: {kind: service, machines: 20, calls: [db, {to: pubsub, for: comment}]}
    db: {kind: database, machines: 12}
    pubsub: {kind: queue, machines: 3, calls: [{to: sse, wait: false}]}
    sse: {kind: sockets, machines: 110}
notification-service:
  loses: campaign
  components:
    lb: {kind: balancer, machines: 2, calls: [api]}
    api: {kind: service, machines: 9, calls: [db, {to: low, for: alert}, {to: low, for: promotion}]}
    low: {kind: queue, machines: 2, calls: [{to: slow, wait: false}]}
    slow: {kind: worker, machines: 20, calls: [settings, {to: push, share: 0.7}, {to: email, share: 0.3}, db]}
    settings: {kind: cache, machines: 2, misses: [db]}
    db: {kind: database, machines: 7}
    push: {kind: external}
    email: {kind: external}
top-videos:
  loses: expired
  components:
    lb: {kind: balancer, machines: 11, calls: [{to: kafka, for: view}, {to: api, for: list}]}
    kafka: {kind: queue, machines: 6, calls: [{to: flink, wait: false}]}
    flink: {kind: worker, machines: 28, calls: [{to: db, share: 0.05}]}
    db: {kind: database, machines: 10}
    api: {kind: service, machines: 4, calls: [redis]}
    redis: {kind: cache, machines: 2, misses: [db]}
