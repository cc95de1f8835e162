title: Design a notification service
aliases: [Push notifications, Notification system]
problem: Our other services ask us to notify people by push, email or SMS. Some messages are urgent alerts, such as login codes, and others are promotions.
opening: Let's design the service that sends all our notifications. Where do you want to start?
minutes: 45

# messages is per day, peak is times the average, and audience is the recipients of one campaign.
scale:
  junior:
    values: {messages: 16000000, peak: 4, audience: 200000, budget: 10000}
  senior:
    values: {messages: 250000000, peak: 4, audience: 1000000, budget: 21000}
  staff:
    values: {messages: 750000000, peak: 4, audience: 1000000, budget: 47000}
varies: [messages]
parts: [{kind: external, takes: 30}, {kind: cache, takes: 0.05}]

given: [recipients' settings, templates]
requests:
  - id: status
    rate: reads
    readsFrom: [alert]
    needs:
      - says: A caller can look up a notification
        path: [service, database or index]
        missing: Nobody can tell whether a notification was sent.
        hint: For every status lookup, a service has to wait for a database or an index, or for a cache that calls one on a miss.
  - id: alert
    rate: alerts
    writes: true
    needs:
      - says: An alert is saved
        path: [queue or database]
        timing: stored
        missing: A crash would lose alerts.
        hint: All alerts have to go into a queue or a database.
      - says: An alert respects the recipient's settings
        path: [service, database or cache]
        timing: later
        missing: You send alerts without looking up the recipient.
        hint: For alerts, a service or a worker has to read addresses and opt-outs from a database or a cache.
      - says: An alert reaches a provider
        path: [service, external]
        timing: later
        share: 0.5
        missing: No alerts are ever sent.
        hint: A service or a worker has to hand alerts to the push, email and SMS providers. Draw them as one external service, or as several.
  - id: promotion
    rate: promotions
    writes: true
    needs:
      - says: A promotion is saved
        path: [queue or database]
        timing: stored
        missing: A crash would lose promotions.
        hint: All promotions have to go into a queue or a database.
      - says: A promotion respects the recipient's settings
        path: [service, database or cache]
        timing: later
        missing: You send promotions without looking up the recipient.
        hint: For promotions, a service or a worker has to read addresses and opt-outs from a database or a cache.
      - says: A promotion reaches a provider
        path: [service, external]
        timing: later
        share: 0.5
        missing: No promotions are ever sent.
        hint: A service or a worker has to hand promotions to the push, email and SMS providers. Draw them as one external service, or as several.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Which channels do we support?
      - Do we use third-party providers?
      - Do we need an in-app inbox?
      - What types of notifications do we send?
      - Do we need templates?
      - Do we need delivery tracking?
    answer: Send push, email and SMS through outside providers, and track each message's status. Callers name the recipient and a template. Skip the in-app inbox, and choosing a campaign's audience.
    confirmed: Push, email and SMS through providers, with a status
    shows: {drawn: [model server, CDN]}
  - id: messages
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many notifications do we send per day?
      - How many are urgent?
      - How many users do we have?
      - What's the daily volume?
    answer: Plan for {messages} notifications a day. One in five is an alert, and the rest are promotions.
    confirmed: "{messages} notifications a day; 1 in 5 is an alert"
  - id: reads
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - What's the read volume?
      - How often do callers check the status?
      - How many status lookups are there?
    answer: There's one status lookup for every 50 notifications.
    confirmed: 1 lookup per 50 notifications
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: The busiest hour brings 4 times the average.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a notification?
      - How long do we keep the data?
      - What's the retention period?
      - How much data do we store?
    answer: A notification and its attempts take 1 KB. Keep them for 30 days.
    confirmed: 1 KB each; keep them for 30 days
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How soon must a notification arrive?
      - Does it have to be real time?
      - How quickly does an OTP have to go out?
    answer: Respond to 99% of callers within 200 ms. Normally, 99% of notifications should reach the provider within 5 seconds.
    confirmed: p99 under 200 ms; at the provider in 5 seconds
    shows: {objective: freshness}
  - id: campaigns
    asks:
      - Do we send bulk campaigns?
      - Are there priorities?
      - Are there sudden spikes?
      - Can promotions wait?
      - How big is a campaign?
      - Are some messages more important than others?
    answer: A campaign adds {audience} promotions at once. Promotions may then take an hour, but alerts still have 5 seconds.
    confirmed: A campaign of {audience} mustn't delay alerts
    shows: {dive: campaign}
  - id: providers
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What error rate is acceptable?
      - What if a provider goes down?
      - How reliable are the providers?
      - Do providers have rate limits?
      - Should we retry failed sends?
      - What if Twilio is down?
    answer: Providers limit our rate, and sometimes hang for minutes. We still have to accept 999 of 1,000 requests, and send them later. A login code is useless after 5 minutes.
    confirmed: Keep accepting while providers hang; under 0.1% of requests fail
    shows: {dive: provider-hangs}
  - id: delivery
    asks:
      - What delivery guarantee do we need?
      - Can we lose a notification?
      - Are duplicates OK?
      - Do we need exactly-once delivery?
      - Does order matter?
      - Is at-least-once good enough?
    answer: Never lose one that we accepted. Callers retry, and that mustn't send it again. A rare duplicate after a crash is acceptable, and order doesn't matter.
    confirmed: At least once; a caller's retry sends nothing new
  - id: settings
    asks:
      - Can users opt out?
      - Do people have preferences?
      - Are there quiet hours?
      - Do we limit notifications per user?
      - Can people have several devices?
      - Can users unsubscribe?
    answer: People have several devices, and can opt out by channel and category. A minute after that, we must never send them another one. Promotions are limited to three a day, outside quiet hours.
    confirmed: Opt-outs apply within a minute; 3 promotions a day
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Disk space and bandwidth are paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: alerts, label: Alerts at peak, formula: messages / 5 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 148, senior: 2315, staff: 6944}}
  - {id: promotions, label: Promotions at a normal peak, formula: alerts * 4, unit: /s, accept: [0.5, 2], expected: {junior: 593, senior: 9259, staff: 27778}}
  - {id: reads, label: Status lookups at peak, formula: (alerts + promotions) / 50, unit: /s, accept: [0.5, 2], expected: {junior: 14.8, senior: 231, staff: 694}}
  - id: requests
    label: Requests at peak
    formula: alerts + promotions + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 756, senior: 11806, staff: 35417}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
  - {id: storage, label: Storage for 30 days, formula: messages * 1 KB * 30, unit: TB, accept: [0.3, 3], expected: {junior: 0.48, senior: 7.5, staff: 22.5}}
counted: [requests, alerts, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: notifications, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [campaign, provider-hangs]

deepDives:
  - id: campaign
    when: a campaign flooded the queue
    ask: A campaign adds {audience} promotions at once. Workers take jobs in the order they arrive. What happens to a login code?
    predict: [{measure: freshness, ask: "How long does an alert wait?", unit: s, within: 2x}]
    event: {component: bulk-senders, add: audience, of: promotion, bulk: true}
    missed: "{result} Which messages have an hour to spare?"
    strong: Give alerts their own queues and senders, and reserve part of each provider's rate limit for them. Release a campaign at the rate that's left.
  - id: provider-hangs
    when: the providers hung
    ask: Our calls to the providers hang for several minutes. What do the services that call us notice?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: providers, set: {servers: 0}}
    missed: "{result} What has to happen before you can tell a caller that you've accepted a message?"
    strong: Save the notification, return 202, and send it from a queue. Use timeouts, backoff and a circuit breaker for each provider, and mark expired codes instead of sending them.
  - id: growth
    ask: We send ten times as many notifications. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. Count the status updates, too, and ask whether the providers allow that rate.
  - id: duplicates
    ask: A caller sends the same request twice. Later, a provider accepts the message, and your sender crashes before it records that. How many messages does the person get?
    predict: [{measure: words}]
    strong: An idempotency key turns both requests into one notification. The crash can still cause a second send, unless the provider or our app drops it by ID. Marking it as sent first would risk losing it instead.
  - id: opt-out
    ask: Somebody unsubscribes while their promotion is in the queue. It reaches the front half an hour later. What happens?
    predict: [{measure: words}]
    strong: The sender checks their settings right before each attempt, and drops it. Cached settings expire in under a minute. If we can't read them, promotions wait.
  - id: frequency-cap
    levels: [senior, staff]
    ask: Five teams send the same person a promotion in the same second. The limit is three a day. How do you enforce it?
    predict: [{measure: words}]
    strong: Reserve a slot atomically, in one record for that person and day. Store the notification's ID with it, so that a retry doesn't take a second slot. Alerts skip the limit.

answers:
  api:
    - POST /notifications with an idempotency key, a user, a category, a template and an expiry time; 202 once it's saved
    - GET /notifications/ID returns its status, and PUT /users/ID/settings changes opt-outs
  data:
    - notifications (id, user, category, template, status per channel, expires_at), where the ID comes from the caller's key
    - settings (user, category, channel, allowed) and devices (user, token)
  tradeOffs:
    - We never lose a message, so a crash can send one twice.
    - Capacity that's reserved for alerts makes campaigns slower.
    - Callers only learn that we accepted a message, and have to poll for its status.
