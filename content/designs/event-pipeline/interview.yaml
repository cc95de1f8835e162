title: Design an event pipeline
problem: Our apps report events, such as views and purchases. Dashboards show live counts, and analysts query the raw events later.
opening: Let's design the pipeline for our analytics events. What would you like to ask?
minutes: 45

# events is per day, and peak is times the average.
scale:
  junior:
    values: {events: 8000000000, peak: 3, budget: 9000}
  senior:
    values: {events: 30000000000, peak: 3, budget: 11000}
  staff:
    values: {events: 60000000000, peak: 3, budget: 18000}
varies: [events]
parts:
  - {kind: service, takes: 0.5}
  - {kind: worker, takes: 20}
  - {kind: database, effect: adds a batch to the counts}
  - {kind: index, takes: 5, effect: adds a batch to the counts}
  - {kind: storage, takes: 5}

given: [apps and their keys, schemas]
requests:
  - id: query
    rate: queries
    readsFrom: [upload]
    needs:
      - says: A dashboard reads the counts
        path: [service, database or index]
        missing: Dashboards have nothing to show.
        hint: For every query, a service has to wait for a database or an index, or for a cache that calls one on a miss.
  - id: upload
    rate: uploads
    writes: true
    needs:
      - says: An upload goes into a log
        path: [service, queue]
        timing: stored
        missing: Nothing buffers the events.
        hint: A service has to append every upload to a log. Draw it as a queue.
      - says: An upload is confirmed only once it's in the log
        path: [service, queue]
        costs: resent
        missing: You confirm events before they're safe.
        hint: Apps delete a batch once you confirm it, so make the arrow to the queue required. Arrows out of the queue don't have to wait.
      - says: Consumers update the counts
        path: [queue, worker, database or index]
        timing: later
        missing: Nothing counts the events.
        hint: Draw the consumers as workers behind the queue. They have to write the counts to a database or an index.
      - says: Raw events are archived
        path: [service, storage]
        timing: later
        missing: Analysts have no raw events.
        hint: Two years of raw events are too much for a database. Every upload has to reach object storage, now or later.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What do the dashboards show?
      - Do we need funnels or unique users?
      - Do we build the analysts' query engine?
      - How do apps authenticate?
    answer: Take in events, count them by name and minute, and archive them. Analysts bring their own query engine. Apps carry a signed token, which needs no lookup. Skip funnels and unique users.
    confirmed: Collect, count by name and minute, and archive
    shows: {drawn: [WebSocket gateway, model server]}
  - id: events
    essential: true
    asks:
      - How many events do we get per day?
      - What scale should I plan for?
      - How many events per second?
      - Do apps send events in batches?
      - What's the write volume?
      - How much traffic do we get?
    answer: "We get {events} events a day. Apps upload them in batches of 500."
    confirmed: "{events} events a day, in batches of 500"
  - id: queries
    essential: true
    asks:
      - How many dashboard queries do we get?
      - What's the ratio of reads to writes?
      - How many people watch the dashboards?
      - How read-heavy is it?
      - What's the read volume?
    answer: There's about one dashboard query for every 20 uploads.
    confirmed: 1 query per 20 uploads
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Evenings bring 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is an event?
      - How well do events compress?
      - How long do we keep events?
      - What's the retention period?
      - How much data do we store?
      - How big is one event?
    answer: An event is 500 bytes, or 50 in a compressed columnar file. Analysts want two years of them.
    confirmed: 500 bytes per event, 50 compressed; keep them for 2 years
    shows: {estimate: storage}
  - id: freshness
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - How fresh do the dashboards have to be?
      - Does it have to be real time?
      - How soon must an event be counted?
      - What are the non-functional requirements?
      - How stale can the dashboards be?
    answer: 99% of uploads should be counted and archived within 10 seconds. Apps and dashboards wait up to 2 seconds for a response.
    confirmed: 99% of uploads are counted and archived in 10 seconds
    shows: {objective: freshness}
  - id: restarts
    asks:
      - What if a consumer goes down?
      - How quickly do we have to catch up?
      - How much consumer lag is acceptable?
      - What happens during a deploy?
      - What availability do we need?
      - What error rate is acceptable?
    answer: Every deploy stops all consumers for 5 seconds, even at peak. They have to catch up within 14 seconds after that. At most 1 request in 1,000 may fail, deploy or not.
    confirmed: Consumers stop for 5 seconds, and must catch up in 14; under 0.1% of requests fail
    shows: {dive: catch-up}
  - id: retries
    asks:
      - Do apps retry their uploads?
      - Can we get duplicates?
      - Do the counts have to be exact?
      - Do we need exactly-once processing?
      - Can we lose events?
      - Do events have unique IDs?
      - What delivery guarantee do we need?
      - Is it OK to double count or drop an event?
    answer: We bill from these counts, so never count a batch twice or lose a confirmed one. After an error or 2 seconds of silence, an app resends the same batch with the same ID, twice at most. Our log can stall for over 2 seconds.
    confirmed: Apps resend a batch with the same ID; count it exactly once
    shows: {dive: resent}
  - id: late
    asks:
      - Can events arrive late?
      - Do events arrive in order?
      - What about phones that are offline?
      - Do we count by event time or arrival time?
      - Can we trust the device's clock?
    answer: Some batches come from phones that were offline, up to three days late. An event belongs to the minute when it happened. Bills go out after five days.
    confirmed: Count by event time; events can be 3 days late
  - id: skew
    asks:
      - Are some apps much bigger than others?
      - Is the load skewed?
      - Are there hot keys?
      - How many apps send events?
      - Are some events more common than others?
    answer: We have a few hundred apps, and the biggest sends a third of all events.
    confirmed: One app sends a third of the events
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. The archive's disk space is paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: uploads, label: Uploads at peak, formula: events / 500 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 556, senior: 2083, staff: 4167}}
  - {id: queries, label: Dashboard queries at peak, formula: uploads / 20, unit: /s, accept: [0.5, 2], expected: {junior: 27.8, senior: 104, staff: 208}}
  - id: requests
    label: Requests at peak
    formula: uploads + queries
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 583, senior: 2188, staff: 4375}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the evening?"}
      - {formula: uploads * 500, say: "Those are events. How many of them fit in one request?"}
  - {id: incoming, label: Events at peak, formula: uploads * 500, unit: /s, accept: [0.5, 2], expected: {junior: 277778, senior: 1041667, staff: 2083333}}
  - {id: storage, label: Archive for 2 years, formula: events * 50 B * 730, unit: TB, accept: [0.3, 3], expected: {junior: 292, senior: 1095, staff: 2190}}
counted: [requests, incoming, storage]

# No latency objective: no design could meet one while the log stalls. Clients still give up after 2 seconds.
objectives:
  errors: {of: requests, under: 0.1%}
  freshness: {of: uploads, percentile: 99, under: 10s}
  cost: {under: budget, per: month}

flawed: [catch-up, resent]

deepDives:
  - id: catch-up
    when: the consumers stopped for a deploy
    ask: A deploy stops all your workers for 5 seconds, at peak. They then have 14 seconds to catch up. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 5 points}, {measure: freshness, ask: "How late are the slowest uploads counted?", unit: s, within: 2x}]
    event: {component: counters, set: {servers: 0}, lasts: 5s, done: 14s}
    missed: "{result} Only spare capacity drains a backlog. How much do your workers have, and can the stores behind them take their full speed?"
    strong: The log keeps accepting uploads, and consumers resume where they stopped. To clear 5 seconds of backlog in 14, they need 36% more capacity than the peak, and so do the stores that they write to.
  - id: resent
    when: apps resent their batches
    ask: The log stalls for 2.5 seconds, and then appends everything that was waiting. Apps resend a batch after an error or 2 seconds of silence, twice at most. You have 17 seconds to catch up. What happens to the counts?
    predict: [{measure: twice, ask: "Averaged over 20 seconds, how many batches a second are counted twice?", unit: /s, within: 3x}]
    event: {component: log, set: {servers: 0}, lasts: 2.5s, done: 17s, retries: 2}
    missed: "{result} Apps only try three times, so don't return errors while the log stalls. Both copies carry the same ID. Which arrow on the way to the database uses it as an idempotency key?"
    strong: Wait for the log, accept that it will hold duplicates, and drop them by batch ID. Save the IDs, the counts and the log position in one transaction.
  - id: growth
    ask: We get ten times as many events. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Work out how many uploads a second each part can take, and find the smallest number. If it's the consumers, remember that more of them only help while there are partitions to hand out.
  - id: late-events
    ask: A phone comes back online, and uploads yesterday's events. Which counts change?
    predict: [{measure: words}]
    strong: Yesterday's, because we count by event time. Keep old minutes open to updates for a stated period, and recompute the final numbers from the archive before billing.
  - id: hot-partition
    ask: One partition of the log gets a third of all events. Why might that be, and what do you do?
    predict: [{measure: words}]
    strong: The key is the app, and one app is huge. Partition by batch ID instead, which spreads the load and still brings duplicates together. Each partition keeps partial counts, and queries add them up.
  - id: bad-deploy
    levels: [senior, staff]
    ask: A bug has been miscounting purchases since Tuesday. How do you repair the numbers?
    predict: [{measure: words}]
    strong: Fix the code, and replay the raw events into a new table, dropping duplicates again. Compare it with the old one, and then switch over. Replaying into the live counters would add everything a second time.

answers:
  api:
    - POST /batches with a batch ID and events, each with a name, a time and properties; 202 once it's in the log
    - GET /counts with an app, an event name and a time range; the response says how complete the counts are
  data:
    - counts (app, name, minute, partition, count)
    - seen (partition, batch_id) and offsets (partition, position), committed with the counts
    - Columnar files of raw events, by arrival hour, sorted by app and event time
  tradeOffs:
    - Delivery is at least once, so every reader has to drop duplicates.
    - Consumers are partly idle, so that they can catch up.
    - Live counts can still change, and only the recomputed ones are final.
