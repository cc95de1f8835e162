title: Design a transfer between services
aliases: [Distributed transaction, Saga, Two-phase commit]
problem: Customers move money from their account to a prepaid card, for a fee. Accounts, Cards and Fees are three services, each with its own database. A transfer has to happen in all of them or in none.
opening: Let's design a transfer that spans three services. What do you want to ask first?
minutes: 45

# transfers is per day, peak is times the average, and payday is scheduled transfers at once.
scale:
  junior:
    values: {transfers: 1000000, peak: 4, payday: 20000, budget: 12000}
  senior:
    values: {transfers: 5000000, peak: 4, payday: 30000, budget: 12500}
  staff:
    values: {transfers: 20000000, peak: 4, payday: 60000, budget: 13500}
varies: [transfers]
parts: [{kind: external, takes: 150, effect: loads a card}, {kind: worker, takes: 10}, {kind: service, takes: 1}]

given: [customers, opening balances, fee rates]
requests:
  - id: status
    rate: reads
    readsFrom: [transfer, scheduled]
    needs:
      - says: A status check finds its transfer
        path: [service, database]
        missing: Customers can't see their transfers.
        hint: For every status check, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: transfer
    rate: sends
    writes: true
    needs:
      - says: A transfer is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store transfers.
        hint: A service has to save every transfer in a database, or hand it to a queue that leads to one.
      - says: A transfer reaches Cards
        path: [service, external]
        timing: later
        missing: No card is ever loaded.
        hint: A service or a worker has to call Cards. It runs at our card processor, so draw it as the only external service.
  - id: scheduled
    rate: recurring
    writes: true
    needs:
      - says: A scheduled transfer is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store scheduled transfers.
        hint: Scheduled transfers arrive as requests when they're due. A service has to save each one in a database.
      - says: A scheduled transfer reaches Cards
        path: [service, external]
        timing: later
        missing: Scheduled transfers never load a card.
        hint: A service or a worker has to call Cards for scheduled transfers, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Can a customer cancel a transfer?
      - Do we handle several currencies?
      - Do we need fraud checks?
    answer: Customers start a transfer and check its status. Skip cancellations by the customer, currency exchange and fraud checks.
    confirmed: Start a transfer, and check its status
    shows: {drawn: [search index, model server]}
  - id: transfers
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many transfers do we get per day?
      - How many transactions per second?
    answer: Customers start {transfers} transfers a day.
    confirmed: "{transfers} transfers a day"
  - id: reads
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How often do customers check the status?
      - Do clients poll?
    answer: There are 3 status checks for each transfer that a customer starts. Scheduled transfers add another 5% of transfers.
    confirmed: 3 status checks per transfer; 5% more transfers are scheduled
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Lunchtime brings 4 times the average.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How big is a transfer?
      - How long do we keep transfers?
    answer: A transfer takes 2 KB, including its steps and entries. We keep it for five years.
    confirmed: 2 KB per transfer, for 5 years
    shows: {estimate: storage}
  - id: services
    asks:
      - Can the services share a database?
      - Can we use two-phase commit?
      - Who owns the services?
      - Can we change their APIs?
      - Do they support idempotency keys?
    answer: We can add endpoints to Accounts and Fees, but not merge them. Cards runs at our card processor, so draw it as external. It accepts idempotency keys, and has no two-phase commit.
    confirmed: Three databases; Cards is external, with keys but no two-phase commit
  - id: refusals
    asks:
      - Which steps can fail?
      - Can a step be undone?
      - Can we take money back from a card?
      - Can an account go negative?
      - Can a service refuse a transfer?
    answer: Accounts refuses to overdraw, and Cards refuses a frozen or full card. Fees never refuses. Money on a card can be spent at once, so we can't count on getting it back.
    confirmed: No overdrafts; Cards can refuse, and a load can't be undone
  - id: visible
    asks:
      - How consistent does it have to be?
      - Is eventual consistency OK?
      - What does the customer see during a transfer?
      - Do other things use the account?
    answer: Customers may see money as pending, but never spend it twice. Purchases keep using the account during a transfer.
    confirmed: Pending is fine; spending twice isn't
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - Can it be asynchronous?
      - How soon must a transfer finish?
    answer: Respond to 99% of requests within a second. “Pending” counts, but a transfer should normally finish in 5 seconds.
    confirmed: p99 under 1 second; transfers finish in 5
    shows: {objective: latency}
  - id: cards
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - How fast is the card service?
      - What if a service is slow or down?
      - How reliable are the services?
    answer: Cards takes 150 ms, and seconds during its deploys. Transfers may then take 30 seconds, but at most 1 request in 1,000 may fail, and no card may be loaded twice.
    confirmed: Cards is sometimes slow; under 0.1% of requests fail
    shows: {dive: slow-cards}
  - id: payday
    asks:
      - Are there scheduled transfers?
      - Are there sudden bursts?
      - What happens on payday?
      - Are there batch jobs?
      - Is the load skewed?
    answer: On payday, {payday} scheduled transfers come due at once. They can take minutes, but customers who are standing in a store can't wait.
    confirmed: Up to {payday} scheduled transfers at once, which can wait
    shows: {dive: payday}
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
  - {id: sends, label: Customers' transfers at peak, formula: transfers / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 46.3, senior: 231, staff: 926}}
  - {id: recurring, label: Scheduled transfers at peak, formula: sends / 20, unit: /s, accept: [0.5, 2], expected: {junior: 2.31, senior: 11.6, staff: 46.3}}
  - {id: reads, label: Status checks at peak, formula: sends * 3, unit: /s, accept: [0.5, 2], expected: {junior: 139, senior: 694, staff: 2778}}
  - id: requests
    label: Requests at peak
    formula: sends + recurring + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 188, senior: 938, staff: 3750}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about lunchtime?"}
  - {id: storage, label: Storage for 5 years, formula: transfers * 1.05 * 2 KB * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 3.83, senior: 19.2, staff: 76.7}}
counted: [requests, sends, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 1s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: transfers, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-cards, payday]

deepDives:
  - id: slow-cards
    when: Cards got slow
    ask: For 8 seconds, Cards takes 3 seconds per call instead of 150 ms. Every call still goes through. What happens to the transfers?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: twice, ask: "How many cards a second are loaded twice, on average?", unit: /s, within: 3x}]
    event: {component: cards, set: {slower: 20}, lasts: 8s, done: 30s}
    missed: "{result} Does the customer have to wait for Cards?"
    strong: Save the transfer, respond with “pending”, and keep the money on hold. A worker repeats the load with the same key until Cards says yes or no.
  - id: payday
    when: the scheduled transfers came due
    ask: It's payday, and {payday} scheduled transfers come due at once. What happens to a customer who starts a transfer right then?
    predict: [{measure: freshness, ask: "How long does that transfer take?", unit: s, within: 2x}]
    event: {component: batch-saga, add: payday, of: scheduled, bulk: true}
    missed: "{result} Do scheduled transfers have workers of their own?"
    strong: Give scheduled transfers their own queue and a few workers, whose number limits the load on the three services.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. Remember that one transfer calls Accounts more than once.
  - id: crash
    ask: Cards has loaded the card, and your coordinator crashes before it records that. What finishes the transfer?
    predict: [{measure: words}]
    strong: The transfer's row still says that the load is next. Another worker picks it up, repeats the load with the same key, gets the first result, and goes on to the debit and the fee.
  - id: balance
    ask: A customer has $100 and starts a transfer of $80. Halfway through, they look at their balance and try to buy something for $50. What happens?
    predict: [{measure: words}]
    strong: The first step holds the amount and the fee in Accounts. They see that as pending, with less than $20 available, and the purchase is declined.
  - id: undo
    levels: [senior, staff]
    ask: You give up on a step in Accounts that timed out, and undo it. The undo fails at first, and later overtakes the original request. What happens?
    predict: [{measure: words}]
    strong: The undo is a saved step that we retry, with an alert if it gets old. Accounts records it under the transfer's ID even if it has nothing to undo, and refuses the original when it arrives.

answers:
  api:
    - POST /transfers with an Idempotency-Key header, an account, a card and an amount in cents
    - GET /transfers/ID returns pending, completed, or declined with a reason
    - Accounts offers hold, post and release, each keyed by the transfer's ID
  data:
    - transfers (id, customer, key, amount, fee, state, next_attempt_at), unique (customer, key)
    - holds (transfer, account, amount, state) in Accounts, and one entry per transfer in Fees
  tradeOffs:
    - A saga holds no locks across services, but customers can see a transfer that's half done.
    - While Cards doesn't answer, the money stays on hold.
    - The fee may be recorded later than the load, so reports have to allow for transfers in flight.
