title: Design transaction verification
aliases: [Crypto withdrawals, Transaction signing, Sanctions screening]
problem: Customers send coins from addresses whose keys we hold. We check each transfer before we sign and broadcast it, and then track it until it's final.
opening: Let's design what happens after a customer presses Send. What do you want to ask first?
minutes: 45

# transfers is per day, peak is times the average, and stuck is transactions that need a higher fee at once.
scale:
  junior:
    values: {transfers: 500000, peak: 5, stuck: 15000, budget: 6000}
  senior:
    values: {transfers: 2000000, peak: 5, stuck: 20000, budget: 6000}
  staff:
    values: {transfers: 8000000, peak: 5, stuck: 50000, budget: 8500}
varies: [transfers]
parts: [{kind: external, takes: 120}, {kind: worker, takes: 10}]

given: [customers, balances, policies]
requests:
  - id: status
    rate: reads
    readsFrom: [send]
    needs:
      - says: A status check finds its transfer
        path: [service, database]
        missing: Customers can't see their transfers.
        hint: For every status check, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: send
    rate: sends
    writes: true
    needs:
      - says: A transfer waits until its coins are reserved
        path: [service, database]
        missing: Your design accepts a transfer without reserving the coins.
        hint: For every transfer, a service has to wait for a database. A queue alone can't check the balance.
      - says: A transfer is screened by the vendor, which is the only external service
        path: [service, external]
        timing: later
        missing: Nothing checks the recipient against sanctions lists.
        hint: A service or a worker has to call the screening vendor. Draw it as an external service, and draw our signer and nodes as services.
  - id: bump
    rate: bumps
    writes: true
    needs:
      - says: A replacement with a higher fee is saved, now or later
        path: [service, database]
        timing: later
        missing: Stuck transactions stay stuck.
        hint: Our tracker reports each stuck transaction as a request. A service or a worker has to save its replacement in a database.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we handle deposits?
      - Do we support tokens?
      - Can customers call smart contracts?
    answer: Customers send the chain's coin or a token that we support, and check the status. Skip deposits, cold storage and other contract calls.
    confirmed: Send coins or supported tokens, and check the status
    shows: {drawn: [search index, WebSocket gateway]}
  - id: transfers
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many transfers do we get per day?
      - How many transactions per second?
    answer: Customers send {transfers} transfers a day.
    confirmed: "{transfers} transfers a day"
  - id: reads
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How often do customers check the status?
      - How many transactions get stuck?
    answer: Each transfer gets 10 status checks. On a normal day, 1 in 20 gets stuck and needs a higher fee.
    confirmed: 10 status checks per transfer; 1 in 20 needs a higher fee
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: When prices move, we get 5 times the average.
    confirmed: Peak is 5 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How big is a transfer?
      - Do we need an audit log?
      - What do regulators need?
    answer: We have to show who approved each transfer and why, for five years. That takes 4 KB per transfer.
    confirmed: 4 KB per transfer, with its approvals, for 5 years
    shows: {estimate: storage}
  - id: chain
    asks:
      - Which blockchain do we support?
      - Is it account-based or UTXO?
      - Does each customer have their own address?
      - When is a transaction final?
      - Can we replace a transaction?
    answer: One chain that works like Ethereum. Each customer has their own address, whose transactions are numbered by a nonce. The chain accepts each nonce once, in order, and finalizes a block after about 15 minutes.
    confirmed: An address per customer; nonces; final after about 15 minutes
  - id: policy
    asks:
      - Which checks do we need?
      - Are there limits?
      - Who holds the keys?
      - What's the threat model?
      - Do large transfers need approval?
      - Is a duplicate ever acceptable?
    answer: Customers approve each transfer on their device, and have a daily limit. Never send one twice. Our signer holds the keys, and mustn't sign for somebody who has taken over the API or its database.
    confirmed: Device approval and daily limits; the signer doesn't trust our other servers
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - Can it be asynchronous?
      - How soon must we broadcast?
    answer: Respond to 99% of requests within a second. “Checking” counts, but we should normally broadcast within 5 seconds.
    confirmed: p99 under 1 second; broadcast within 5
    shows: {objective: latency}
  - id: screening
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - Do we need sanctions screening?
      - What about compliance?
      - What if the screening is down?
      - Should we fail open or closed?
    answer: A vendor screens every recipient in 120 ms, and nothing may be signed without its answer. While it's slow, sending may take 30 seconds, but at most 1 request in 1,000 may fail.
    confirmed: No signature without screening; under 0.1% of requests fail
    shows: {dive: slow-screening}
  - id: fees
    asks:
      - What if network fees spike?
      - Who pays the fee?
      - Are there sudden bursts?
      - What if the network is congested?
    answer: Customers pay the fee, up to a maximum that they approve. When fees jump, {stuck} transactions get stuck at once. Replacing those can take minutes, but other customers' new transfers can't wait.
    confirmed: Up to {stuck} replacements at once, which can take minutes
    shows: {dive: fee-spike}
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
  - {id: sends, label: Transfers at peak, formula: transfers / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 28.9, senior: 116, staff: 463}}
  - {id: reads, label: Status checks at peak, formula: sends * 10, unit: /s, accept: [0.5, 2], expected: {junior: 289, senior: 1157, staff: 4630}}
  - {id: bumps, label: Fee replacements at peak, formula: sends / 20, unit: /s, accept: [0.5, 2], expected: {junior: 1.45, senior: 5.79, staff: 23.1}}
  - id: requests
    label: Requests at peak
    formula: sends + reads + bumps
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 320, senior: 1279, staff: 5116}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about when prices move?"}
  - {id: storage, label: Storage for 5 years, formula: transfers * 4 KB * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 3.65, senior: 14.6, staff: 58.4}}
counted: [requests, sends, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 1s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: transfers, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-screening, fee-spike]

deepDives:
  - id: slow-screening
    when: the screening vendor got slow
    ask: For 8 seconds, the screening vendor takes 3.6 seconds per call instead of 120 ms. What happens to the transfers in that time?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How late are the slowest transfers broadcast?", unit: s, within: 2x}]
    event: {component: screening, set: {slower: 30}, lasts: 8s, done: 30s}
    missed: "{result} Does the customer have to wait for the vendor?"
    strong: Reserve the coins, and respond with “checking”. A worker retries the screening, and nothing gets a nonce or a signature until it passes.
  - id: fee-spike
    when: network fees jumped
    ask: Network fees jump, and {stuck} of our transactions need a replacement at once. What happens to other customers' new transfers?
    predict: [{measure: freshness, ask: "How long does a new transfer wait to be broadcast?", unit: s, within: 2x}]
    event: {component: bumpers, add: stuck, of: bump, bulk: true}
    missed: "{result} Do replacements have workers of their own?"
    strong: Give replacements their own queue and a few workers, so that they only get a share of the signer. Each keeps its nonce, and stays under the customer's maximum fee.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. In practice, ask about the vendor's rate limit and the signer's hardware, too.
  - id: replace
    ask: You replace a stuck transaction with one that pays a higher fee. Just then, the original gets into a block. What does the recipient get, and what does the customer see?
    predict: [{measure: words}]
    strong: Both have the same nonce, so only the original counts. We track every hash that we signed for the transfer, and settle it when one of them is final and has succeeded.
  - id: tamper
    ask: Somebody with access to your database changes a transfer's recipient after it has passed every check. What stops the signature?
    predict: [{measure: words}]
    strong: The customer's device and the policy service each signed the recipient, asset and amount. The signer verifies both against the transaction itself, and remembers which approvals it has used.
  - id: limits
    levels: [senior, staff]
    ask: A customer has $1,000 left of their daily limit, and submits ten transfers of $900 in the same millisecond. How many pass?
    predict: [{measure: words}]
    strong: One. Checking and reserving the limit is one conditional update, in the transaction that reserves the coins. Transfers in flight count against it, too.

answers:
  api:
    - POST /transfers with an Idempotency-Key header, an asset, an amount, a recipient, a maximum fee and the device's approval
    - GET /transfers/ID returns checking, in review, refused, broadcast, included, final or failed
  data:
    - transfers (id, customer, key, sender, recipient, asset, amount, max_fee, nonce, state), unique (customer, key) and (sender, nonce)
    - attempts (transfer, hash, fee, signed_bytes), and append-only decisions (transfer, check, result, decided_by)
  tradeOffs:
    - When a check can't run, transfers wait, so the vendor's outage is our outage.
    - The signer repeats checks and keeps its own records, which makes it harder to change.
    - A maximum fee protects the customer, and can leave a transfer stuck for hours.
