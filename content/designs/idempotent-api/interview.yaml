title: Design an idempotent API
aliases: [Idempotency keys, Safe retries]
problem: Online stores buy shipping labels through our HTTP API, and we buy the postage from a carrier. A store must be able to retry any request without paying twice.
opening: Let's design an API that's safe to retry. What would you like to know?
minutes: 45

# labels is per day, and peak is times the average.
scale:
  junior:
    values: {labels: 1000000, peak: 4, budget: 5500}
  senior:
    values: {labels: 8000000, peak: 4, budget: 6500}
  staff:
    values: {labels: 30000000, peak: 4, budget: 14000}
varies: [labels]
parts: [{kind: external, takes: 400, effect: buys postage}]

given: [stores, rates]
requests:
  - id: read
    rate: reads
    readsFrom: [create]
    needs:
      - says: A read finds its label
        path: [service, database]
        missing: Stores can't read their labels.
        hint: For every read, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: create
    rate: creates
    writes: true
    needs:
      - says: A new label waits until the database has it
        path: [service, database]
        missing: Your design accepts a request before it knows whether it's a repeat.
        hint: For every new label, a service has to wait for a database. A queue alone can't recognize a retry.
      - says: A new label reaches the carrier
        path: [service, external]
        timing: later
        missing: Nobody buys the postage.
        hint: A service or a worker has to call the carrier. Draw it as an external service.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Which endpoints do we have?
      - Can stores cancel a label?
      - Do we track parcels?
    answer: Stores create a label and read it. Other teams will reuse your approach for their endpoints. Skip tracking, refunds and authentication.
    confirmed: Create a label, and read it
    shows: {drawn: [search index, WebSocket gateway]}
  - id: labels
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many labels do we create per day?
      - What's the write volume?
    answer: We get {labels} requests for a label a day, including retries.
    confirmed: "{labels} label requests a day"
  - id: reads
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How often is a label read?
      - Do clients poll?
    answer: There are 10 reads for each of those requests. Nine in ten are for a finished label, which never changes.
    confirmed: 10 reads per label request
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Warehouses pack in the afternoon, at 4 times the average.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: retries
    asks:
      - How do clients retry?
      - How long do clients keep retrying?
      - How long do we keep a key?
      - Can we change the clients?
      - Can clients send an idempotency key?
      - Can a retry arrive while the first request is running?
    answer: Clients give up after 2 seconds and retry, often on another server. An offline warehouse may retry two days later, so remember requests for 3 days. You may require a new header.
    confirmed: Clients retry after 2 seconds; remember requests for 3 days
    shows: {estimate: storage}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How big is a response?
      - How big is a request?
      - How big is a key's record?
    answer: Remembering a request and its response takes 1 KB. We keep the labels themselves for years.
    confirmed: 1 KB per remembered request
    shows: {estimate: storage}
  - id: identical
    asks:
      - Can two different requests have the same body?
      - Can we deduplicate by content?
      - Are keys unique across customers?
      - What if a key is reused with a different body?
    answer: A store may really send two identical parcels to one address. Many stores use order numbers as keys, and some reuse one by mistake.
    confirmed: Identical bodies can be different orders; keys can collide between stores
  - id: carrier
    asks:
      - Do we call other services?
      - How fast is the carrier?
      - What if the carrier is slow?
      - Does the carrier support idempotency keys?
      - Is a duplicate ever acceptable?
      - Do we need exactly-once processing?
    answer: Never buy postage twice. The carrier takes 400 ms, and seconds on a bad day, when a label may take 30 seconds. It recognizes a repeated reference for 30 days.
    confirmed: No duplicates; the carrier is sometimes slow, and accepts a reference
    shows: {dive: slow-carrier}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - Can it be asynchronous?
      - Does the client need the label right away?
    answer: Respond to 99% of requests within 500 ms. The response may say “pending”, but the label should normally be ready in 5 seconds.
    confirmed: p99 under 500 ms; labels ready in 5 seconds
    shows: {objective: latency}
  - id: availability
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - Can we use Redis?
      - What if the cache goes down?
      - Should we fail open or closed?
    answer: Packing lines stop when we do. At most 1 request in 1,000 may fail, even when a cache cluster dies, and that's no excuse for duplicates.
    confirmed: Under 0.1% of requests fail, even without caches
    shows: {dive: dead-cache}
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Disk space and other companies' fees are paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: creates, label: Label requests at peak, formula: labels / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 46.3, senior: 370, staff: 1389}}
  - {id: reads, label: Reads at peak, formula: creates * 10, unit: /s, accept: [0.5, 2], expected: {junior: 463, senior: 3704, staff: 13889}}
  - id: requests
    label: Requests at peak
    formula: creates + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 509, senior: 4074, staff: 15278}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the afternoon?"}
  - {id: storage, label: Storage for 3 days of keys, formula: labels * 1 KB * 3, unit: GB, accept: [0.3, 3], expected: {junior: 3.0, senior: 24.0, staff: 90.0}}
counted: [requests, creates, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: labels, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [dead-cache, slow-carrier]

deepDives:
  - id: dead-cache
    when: the caches died
    ask: Every cache dies in the middle of the afternoon. Can stores still create labels, and do you still recognize their retries?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: finished, set: {hits: 0, errors: 1}}
    missed: "{result} Where else could the keys be, and can that store take all the reads?"
    strong: Keep each key in the label's database, and commit both together. A cache only speeds up reads, and the database has room for all of them.
  - id: slow-carrier
    when: the carrier got slow
    ask: For 8 seconds, the carrier takes 4 seconds per purchase instead of 400 ms. Every call still goes through. What happens?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: twice, ask: "How many labels a second are bought twice, on average?", unit: /s, within: 3x}]
    event: {component: carrier, set: {slower: 10}, lasts: 8s, done: 30s}
    missed: "{result} How does the carrier recognize your second attempt?"
    strong: Commit the label as “pending”, and respond. A worker buys the postage, and sends the label's ID as the reference on every attempt.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. If it's the database, shard by store and key, so that a retry finds the first request.
  - id: race
    ask: A request and its retry reach two servers in the same millisecond. Which one does the work, and what does the other return?
    predict: [{measure: words}]
    strong: Both insert the key under a unique constraint, and only one succeeds. The other waits briefly and returns the saved response, or returns 409 so that the client tries again.
  - id: mismatch
    ask: A store sends yesterday's key with a different address. Another store happens to use the same key. What does each of them get?
    predict: [{measure: words}]
    strong: Keys are scoped to a store, so the second store gets a new label. The first gets an error such as 422, because the request's fingerprint differs from the saved one.
  - id: no-keys
    levels: [senior, staff]
    ask: We add a carrier that can't recognize a repeated request. Your call to it times out. What can you still promise?
    predict: [{measure: words}]
    strong: At most once. Record the attempt before the call, and don't repeat it automatically. Resolve it from the carrier's records or by hand. An empty lookup proves nothing while the first call may still be running.

answers:
  api:
    - POST /labels with an Idempotency-Key header returns 202 and an ID, and a retry gets the same response
    - GET /labels/ID returns pending, ready or failed
    - 409 while the first request is running, and 422 for the same key with a different body
  data:
    - keys (store, key, fingerprint, status, body, created_at), primary key (store, key), deleted after 3 days
    - labels (id, store, parcel, state, next_attempt_at), written in the same transaction as the key
  tradeOffs:
    - Keys in the main database add a write to every request, but can't disagree with the labels.
    - Responding before the purchase keeps the transaction short, and makes stores poll.
    - A retry that arrives after its key has expired creates a new label.
