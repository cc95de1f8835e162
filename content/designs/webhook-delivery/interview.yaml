title: Design webhook delivery
problem: When something happens, such as a paid invoice, we send a request to the merchant's server. Many of those servers are slow or down.
opening: Let's design the service that sends our webhooks. What do you want to ask first?
minutes: 45

# Live events per day, peak (times the average), and events in one billing run.
scale:
  junior:
    values: {events: 5000000, peak: 4, billing: 200000, budget: 6000}
  senior:
    values: {events: 40000000, peak: 4, billing: 500000, budget: 6500}
  staff:
    values: {events: 160000000, peak: 4, billing: 600000, budget: 14000}
varies: [events]
parts: [{kind: external, takes: 200}]

given: [merchants' endpoints and secrets]
requests:
  - id: history
    rate: reads
    readsFrom: [event, batch]
    needs:
      - says: A merchant can look up past deliveries
        path: [service, database or storage or index]
        missing: Merchants can't see what you sent.
        hint: For every history lookup, a service has to wait for a database, storage or a search index.
  - id: event
    rate: live
    writes: true
    needs:
      - says: An event is stored, so it can be sent again
        path: [service, database or storage]
        timing: stored
        missing: Your design can't resend an event.
        hint: A service has to save every event in a database or storage, or hand it to a queue that leads to one.
      - says: An event reaches the merchant
        path: [service, external]
        timing: later
        missing: No webhook is ever sent.
        hint: A service or a worker has to call the merchants' servers. Draw them as one external service.
  - id: batch
    rate: batched
    writes: true
    needs:
      - says: An event from a batch is stored
        path: [service, database or storage]
        timing: stored
        missing: Your design can't resend events from a batch.
        hint: A service has to save batch events in a database or storage, too, or hand them to a queue that leads to one.
      - says: An event from a batch reaches the merchant
        path: [service, external]
        timing: later
        missing: Events from batches are never sent.
        hint: A service or a worker has to call the merchants' servers for batch events, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Where do the events come from?
      - Do we send email or push notifications, too?
      - Can a merchant have several endpoints?
      - What can merchants do?
    answer: Our other services publish events, and each goes to one URL that the merchant registered. Merchants can see their delivery history and resend an event. Skip email, SMS and push.
    confirmed: Deliver each event to one URL, with a history and resending
    shows: {drawn: [WebSocket gateway, CDN]}
  - id: events
    essential: true
    asks:
      - How many events do we get per day?
      - What scale should I plan for?
      - How many webhooks per second?
      - How much traffic do we get?
      - What's the write volume?
    answer: "We get {events} live events a day. Batch jobs, such as billing, add another 2%."
    confirmed: "{events} live events a day, plus 2% from batches"
  - id: history
    essential: true
    asks:
      - How often do merchants look at their history?
      - What's the ratio of reads to writes?
      - How much traffic does the dashboard get?
      - How read-heavy is it?
      - Do merchants query past deliveries?
    answer: Merchants look up their history once for every 20 live events.
    confirmed: 1 history lookup per 20 events
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - How much higher is the peak than the average?
    answer: The busiest hour has 4 times the average traffic.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is an event?
      - What's the payload size?
      - How long do we keep events?
      - What's the retention period?
      - How much data do we store?
    answer: An event takes 4 KB with its attempts, and we keep it for 30 days.
    confirmed: 4 KB per event, for 30 days
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - How soon should a webhook arrive?
      - How long can the publisher wait?
      - What p99 do we need?
      - What are the non-functional requirements?
    answer: Respond to 99% of our own callers within 200 ms, and fail at most 1 in 1,000. A healthy merchant should get 99% of live events within 5 seconds.
    confirmed: 99% of responses in 200 ms, and deliveries in 5 seconds
    shows: {objective: latency}
  - id: endpoints
    asks:
      - How fast are the merchants' servers?
      - What if an endpoint hangs?
      - How long do we wait for a response?
      - What's the timeout?
      - How reliable are the receivers?
      - What happens when a merchant is down?
    answer: They take 200 ms on average, but some accept a connection and never respond. Our documentation gives them 10 seconds. Most outages are brief, so retry soon. After a brief one, 99% of events must still arrive within 20 seconds.
    confirmed: Endpoints get 10 seconds; after a brief outage, deliver within 20
    shows: {dive: hanging-servers}
  - id: billing
    asks:
      - Are there sudden bursts?
      - Are there very large merchants?
      - Is the load skewed?
      - How big can a batch get?
      - Are some events more urgent than others?
      - Can one merchant flood us?
    answer: "One merchant's billing run creates {billing} events at once. They're marked as a batch, and may take an hour. Live events must not wait for them."
    confirmed: "Up to {billing} batch events at once, which can wait"
    shows: {dive: billing-run}
  - id: guarantees
    asks:
      - What delivery guarantee do we need?
      - Are duplicates OK?
      - Do we need exactly-once delivery?
      - Does the order of events matter?
      - How long do we keep retrying?
      - Can we lose an event?
    answer: Never lose an event, and keep trying for three days. Duplicates are acceptable, and we don't promise any order.
    confirmed: At least once, in any order, for up to 3 days
  - id: security
    asks:
      - What about security?
      - Do we have to sign the requests?
      - Can merchants enter any URL?
      - How do merchants authenticate us?
      - Do we trust the endpoints?
    answer: Anyone can sign up and enter a URL. Merchants ship goods when a webhook says so, so they have to know that it's from us.
    confirmed: URLs are untrusted, and merchants must be able to verify us
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month, not counting bandwidth."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: live, label: Live events at peak, formula: events / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 231, senior: 1852, staff: 7407}}
  - {id: batched, label: Batch events at a normal peak, formula: live / 50, unit: /s, accept: [0.5, 2], expected: {junior: 4.63, senior: 37, staff: 148}}
  - {id: reads, label: History lookups at peak, formula: live / 20, unit: /s, accept: [0.5, 2], expected: {junior: 11.6, senior: 92.6, staff: 370}}
  - id: requests
    label: Requests at peak
    formula: live + batched + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 248, senior: 1981, staff: 7926}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
  - {id: storage, label: Storage for 30 days, formula: events * 1.02 * 4 KB * 30, unit: TB, accept: [0.3, 3], expected: {junior: 0.612, senior: 4.9, staff: 19.6}}
counted: [requests, reads, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: deliveries, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [hanging-servers, billing-run]

deepDives:
  - id: hanging-servers
    when: merchants' servers hung
    ask: A hosting company has an outage. For ten seconds, one in five of our calls hangs, for a minute on average. We keep measuring for another 20 seconds. Draw scheduled retries as retries on the arrow, or as a fallback to other workers. What happens to those events?
    predict: [{measure: freshness, ask: "How long do the slowest 1% of events take?", unit: s, within: 2x}]
    event: {component: merchants, set: {slower: 300}, share: 0.2, lasts: 10s, done: 20s}
    missed: "{result} When does a call to a merchant end, and how soon is the next one?"
    strong: Send from workers, and end each attempt after 10 seconds. Try again a second later, and back off from there. The merchant may have handled the first one, so the retry carries the same event ID.
  - id: billing-run
    when: a billing run flooded the queue
    ask: A billing run adds {billing} batch events at once. Workers take jobs in the order they arrive. What happens to live events?
    predict: [{measure: freshness, ask: "How long does a live event wait?", unit: s, within: 2x}]
    event: {component: batch-senders, add: billing, of: batch, bulk: true}
    missed: "{result} Which events have an hour to spare?"
    strong: Give batch events their own queue and senders, and limit their rate per endpoint. Live events then skip ahead of them, even those for the same merchant.
  - id: growth
    ask: We get ten times as many events. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. Remember that an event is written when it arrives, and again after each attempt.
  - id: one-merchant
    ask: One merchant gets 5% of all events, and their server hangs for hours. Real senders have a limited number of connections, and every call to that merchant holds one until it times out. Who else has to wait?
    predict: [{measure: words}]
    strong: Everybody, once those calls fill the pool. Limit the open calls per endpoint, and keep its other events in storage, where they hold no connection. After repeated failures, pause the endpoint and only probe it.
  - id: duplicates
    ask: A merchant responds with 200, and your sender crashes before it records that. Meanwhile, a newer event for the same invoice arrives first. What does the merchant see, and what should they do?
    predict: [{measure: words}]
    strong: We send the event again, so they get a duplicate, and it's out of order. They skip event IDs that they've handled, and compare the invoice's version or fetch its current state.
  - id: trust
    levels: [senior, staff]
    ask: Somebody forges a webhook to one of our merchants. Somebody else registers a URL that points into our own network. What stops each of them?
    predict: [{measure: words}]
    strong: Sign the body and a timestamp with a secret for each endpoint. Send through a proxy that checks the resolved address of every connection and refuses private ones, and don't follow redirects.

answers:
  api:
    - POST /events with an ID, a merchant, a type and a payload; returns 202 once it's stored
    - GET /deliveries?status=failed&cursor= lists attempts, and POST /deliveries/ID/resend repeats one
  data:
    - endpoints (id, merchant, url, secrets, paused_until) and events (id, merchant, type, payload)
    - deliveries (event, endpoint, status, attempts, next_attempt_at), indexed by endpoint and due time
  tradeOffs:
    - We never lose an event, so merchants have to handle duplicates.
    - We don't keep events in order, so one failing event never blocks the next.
    - A limit per endpoint protects everyone else, but slows a large merchant's recovery.
