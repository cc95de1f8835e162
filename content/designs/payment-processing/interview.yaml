title: Design a payment service
problem: Merchants ask us to charge their customers' cards. We pass each charge to a payment provider, and keep the books.
opening: Let's design a payment service. What would you like to know?
minutes: 45

# Per day, except lookups (per payment), peak (times the average) and renewals (at once).
scale:
  junior:
    values: {payments: 1000000, lookups: 3, peak: 5, renewals: 20000, budget: 5000}
  senior:
    values: {payments: 10000000, lookups: 3, peak: 5, renewals: 50000, budget: 8000}
  staff:
    values: {payments: 40000000, lookups: 3, peak: 5, renewals: 100000, budget: 20000}
varies: [payments]
parts: [{kind: external, takes: 250, effect: charges a card}, {kind: worker, takes: 10}]

given: [merchants, saved cards]
requests:
  - id: lookup
    rate: reads
    readsFrom: [pay]
    needs:
      - says: A lookup finds its payment
        path: [service, database]
        missing: Merchants can't look up a payment.
        hint: For every lookup, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: pay
    rate: charges
    writes: true
    needs:
      - says: A payment is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store payments.
        hint: A service has to save every payment in a database.
      - says: A payment reaches the provider
        path: [service, external]
        timing: later
        missing: No card is ever charged.
        hint: A service or a worker has to call the provider. Draw it as an external service.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What can merchants do?
      - Do we handle refunds?
      - Do we pay merchants out?
      - Do we need fraud detection?
      - Do we send webhooks?
      - What's in scope?
    answer: Merchants create a payment and look it up. Skip refunds, payouts, fraud checks and webhooks.
    confirmed: Create a payment, and look it up
    shows: {drawn: [search index, WebSocket gateway]}
  - id: payments
    essential: true
    asks:
      - How many payments do we get per day?
      - What scale should I plan for?
      - How many transactions per second?
      - What's the payment volume?
      - How many payments a day do we handle?
      - How much traffic do we get?
      - How many charges do we process?
      - What's the write volume?
    answer: "We process {payments} payments a day."
    confirmed: "{payments} payments a day"
  - id: lookups
    essential: true
    asks:
      - How often do merchants look up a payment?
      - What's the ratio of reads to writes?
      - Do merchants poll for the status?
      - How read-heavy is it?
      - How many status requests do we get?
    answer: Merchants look up each payment about 3 times.
    confirmed: 3 lookups per payment
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
      - What about Black Friday?
    answer: Plan for a peak of 5 times the average.
    confirmed: Peak is 5 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a payment record?
      - How much data do we store per payment?
      - What's the size of a transaction?
      - How many bytes is a payment?
    answer: About 2 KB per payment, including its ledger entries.
    confirmed: 2 KB per payment
    shows: {estimate: storage}
  - id: retention
    asks:
      - How long do we keep payments?
      - What's the retention period?
      - Can we delete old records?
      - How many years of data should I plan for?
      - What do the auditors need?
    answer: Our auditors want seven years of records.
    confirmed: Keep payments for 7 years
    shows: {estimate: storage}
  - id: provider
    asks:
      - How fast is the provider?
      - How long does a charge take at the bank?
      - How reliable is the payment provider?
      - What if the provider is slow or times out?
      - Do we talk to the card networks ourselves?
      - Does the provider support idempotency keys?
      - Is there a second provider?
      - What should happen when the provider is down?
    answer: A charge takes 250 ms on average, and seconds on a bad day. The provider recognizes an idempotency key for 24 hours. We could sign up with a second one.
    confirmed: The provider takes 250 ms, is sometimes slow, and accepts idempotency keys
    shows: {dive: slow-provider}
  - id: twice
    asks:
      - Is a double charge ever acceptable?
      - Is it ever OK to charge a customer twice?
      - Which is worse, a late payment or a double charge?
      - Do we need exactly-once processing?
      - How important is consistency?
      - Do merchants retry their requests?
      - What error rate is acceptable?
      - What availability do we need?
      - Which non-functional requirements matter?
    answer: Nobody may be charged twice, ever. At most 1 request in 1,000 may fail. While the provider is in trouble, a result may take 30 seconds.
    confirmed: No double charges, and under 0.1% of requests fail
    shows: {dive: slow-provider}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - Does the merchant need the result right away?
      - Can we respond before the card is charged?
      - Can it be asynchronous?
      - What are the non-functional requirements?
    answer: Respond to 99% of requests within a second. "Processing" counts as a response, but the result should normally be there within 5 seconds.
    confirmed: 99% of responses in 1 second, and results in 5
    shows: {objective: latency}
  - id: renewals
    asks:
      - Are there very large merchants?
      - Do we support subscriptions?
      - Are there recurring payments?
      - Do merchants send payments in batches?
      - Are there sudden bursts?
      - Is the load skewed?
    answer: "On most days, 0.5% of payments are subscription renewals. On the first of the month, one merchant sends {renewals} at once. Those can wait, but checkouts can't."
    confirmed: "0.5% are renewals, which can wait; up to {renewals} at once"
    shows: {dive: billing-run}
  - id: cards
    asks:
      - Do we store card numbers?
      - Do we have to be PCI compliant?
      - Who tokenizes the cards?
      - Which payment methods do we support?
      - Do we handle several currencies?
    answer: Cards only, in the merchant's own currency. Card numbers go straight to the provider, and we only see tokens.
    confirmed: We only see card tokens
  - id: books
    asks:
      - Do we need a ledger?
      - Do we track balances?
      - How do we know that our records are right?
      - Do we need reconciliation?
      - Does the provider send a settlement file?
    answer: We have to account for every cent that we owe each merchant. The provider sends a daily file of its charges.
    confirmed: Account for every cent; the provider sends a daily file
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers, not counting the provider's fees."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: charges, label: Payments at peak, formula: payments / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 57.9, senior: 579, staff: 2315}}
  - {id: reads, label: Lookups at peak, formula: charges * lookups, unit: /s, accept: [0.5, 2], expected: {junior: 174, senior: 1736, staff: 6944}}
  - id: requests
    label: Requests at peak
    formula: charges + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 231, senior: 2315, staff: 9259}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
      - {formula: requests / 4, say: "That's only the payments. What about the lookups?"}
  - {id: storage, label: Storage for 7 years, formula: payments * 2 KB * 2555, unit: TB, accept: [0.3, 3], expected: {junior: 5.11, senior: 51.1, staff: 204}}
counted: [requests, charges, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 1s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: payments, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-provider, billing-run]

deepDives:
  - id: slow-provider
    when: the provider got slow
    ask: For ten seconds, the provider takes 4 seconds per charge instead of 250 ms. Then it recovers, and we measure for another 30. What happens?
    predict: [{measure: errors, ask: "How many of all those requests fail?", unit: "%", within: 5 points}, {measure: twice, ask: "How many customers a second are charged twice, on average?", unit: /s, within: 3x}]
    event: {component: provider, set: {slower: 16}, lasts: 10s, done: 30s}
    missed: "{result} After a timeout, what do you know about the charge?"
    strong: Save the payment, answer “processing”, and let workers wait for the provider. They retry with the same idempotency key, and never send an unclear charge to another provider.
  - id: billing-run
    when: a merchant renewed all its subscriptions
    ask: It's the first of the month, and one merchant sends {renewals} renewals at once. What happens to everyone else's checkouts?
    predict: [{measure: freshness, ask: "How long does a checkout wait for its result?", unit: s, within: 2x}]
    event: {component: workers, add: renewals, of: pay}
    missed: "{result} Which payments can wait? Give their 0.5% share an arrow to workers of their own."
    strong: Renewals can wait and checkouts can't, so they get separate queues and workers. The batch then drains at its own pace.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: crash
    ask: The provider charges the card, and your server crashes before it saves the result. What happens to that payment?
    predict: [{measure: words}]
    strong: The payment was saved as “processing” before the call. A background job finds it, and asks the provider again with the same key.
  - id: books
    levels: [senior, staff]
    ask: Finance asks whether every cent is accounted for. How do you prove it?
    predict: [{measure: words}]
    strong: Keep an append-only ledger in which each payment's entries sum to zero, and match it against the provider's file every day.

answers:
  api:
    - POST /payments with an Idempotency-Key header, an amount in cents, a currency and a card token
    - GET /payments/ID returns processing, succeeded or failed
  data:
    - payments (id, merchant, key, amount, currency, status, next_attempt_at), unique (merchant, key)
    - entries (payment, account, amount), append-only; those of one payment sum to zero
  tradeOffs:
    - A payment can stay “processing” for a while, so checkout needs a screen for that.
    - One provider means that its outage delays every payment, but nobody is charged twice.
    - Renewals may take minutes, so that checkouts don't.
