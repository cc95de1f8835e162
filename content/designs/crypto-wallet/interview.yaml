title: Design a crypto wallet
problem: We keep customers' coins for them. They deposit, see their balance, and withdraw. The blockchain can take back a recent deposit, but we can never take back a withdrawal.
opening: Let's design a wallet that holds our customers' coins. What would you like to clarify?
minutes: 45

# Balance checks per day, peak (times the average), and deposit updates after a node catches up.
scale:
  junior:
    values: {checks: 10000000, peak: 5, backlog: 50000, budget: 9000}
  senior:
    values: {checks: 40000000, peak: 5, backlog: 100000, budget: 9000}
  staff:
    values: {checks: 120000000, peak: 5, backlog: 200000, budget: 10000}
varies: [checks]
parts: [{kind: external, takes: 400, effect: sends coins}]

given: [accounts, addresses]
requests:
  - id: balance
    rate: reads
    readsFrom: [withdraw, deposit]
    needs:
      - says: A balance check reads the ledger
        path: [service, database]
        missing: Customers can't see their balance.
        hint: For every balance check, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: withdraw
    rate: withdrawals
    writes: true
    needs:
      - says: A withdrawal waits until its coins are reserved in the ledger
        path: [service, database]
        before: external
        missing: Your design accepts a withdrawal without reserving the coins.
        hint: For every withdrawal, a service has to wait for a database before it passes anything toward the signer. To change the order of calls, select an arrow.
      - says: A withdrawal reaches the signer, which is the only external service
        path: [service, external]
        timing: later
        missing: No coins are ever sent.
        hint: A service or a worker has to call the signer. Draw it as an external service, and draw our nodes and checks as services or workers.
  - id: deposit
    rate: deposits
    writes: true
    needs:
      - says: A deposit that our node reports is recorded, now or later
        path: [service, database]
        timing: later
        missing: Deposits are never credited.
        hint: Our node reports deposits as requests. A service or a worker has to write each one to a database.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Is the wallet custodial?
      - Do we support trading?
      - Which blockchains do we support?
      - What can customers do?
    answer: We hold the keys. Customers deposit, check their balance, and withdraw. Assume blockchains on which each account numbers its transactions with a nonce. Skip trading, staking and sign-up.
    confirmed: Deposit, check the balance, and withdraw; we hold the keys
    shows: {drawn: [search index, CDN]}
  - id: checks
    essential: true
    asks:
      - How often do customers check their balance?
      - What scale should I plan for?
      - How much traffic do we get?
      - How many requests per second?
      - How many users do we have?
    answer: "Customers check their balance {checks} times a day."
    confirmed: "{checks} balance checks a day"
  - id: mix
    essential: true
    asks:
      - How many withdrawals do we get?
      - How many deposits are there?
      - What's the ratio of reads to writes?
      - How many transactions do we process?
      - What's the write volume?
    answer: For every 40 balance checks, we get one withdrawal and two deposits, across all blockchains.
    confirmed: 1 withdrawal and 2 deposits per 40 checks
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - What happens when prices move?
    answer: When prices move, we get 5 times the average traffic.
    confirmed: Peak is 5 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a transaction record?
      - How long do we keep records?
      - What's the retention period?
      - How much data do we store?
      - What do the auditors need?
    answer: A deposit or withdrawal takes 2 KB with its audit trail. We keep it for seven years.
    confirmed: 2 KB per transfer, for 7 years
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - How long may a withdrawal take?
      - Can withdrawals be asynchronous?
      - What p99 do we need?
      - What are the non-functional requirements?
    answer: Respond to 99% of requests within 500 ms. “Pending” is fine, once the coins are reserved. Normally, send a routine withdrawal or record a deposit within 5 seconds. Confirmations take minutes on top of that.
    confirmed: 99% of responses in 500 ms, and background work in 5 seconds
    shows: {objective: latency}
  - id: signer
    asks:
      - Who signs the transactions?
      - How do we send coins to the blockchain?
      - What if signing is slow or times out?
      - Is sending idempotent?
      - Can we ever send a withdrawal twice?
      - What error rate is acceptable?
      - What availability do we need?
    answer: A separate signer signs and broadcasts in 400 ms, but sometimes takes seconds. Every call sends coins, unless it repeats a nonce; draw that as an idempotency key. Never send twice, and fail at most 1 request in 1,000. While the signer is slow, sending may take 30 seconds.
    confirmed: Never send twice; the nonce is the key; 30 seconds while the signer is slow
    shows: {dive: slow-signer}
  - id: node
    asks:
      - How do we find out about deposits?
      - Do we run our own nodes?
      - What if our node falls behind?
      - Are there sudden bursts?
      - Can deposits be delayed?
    answer: "Our own nodes report deposits to us. After a node has been stuck, it reports up to {backlog} at once. Those may take minutes, but withdrawals and balance checks must not wait for them."
    confirmed: "Up to {backlog} deposits at once, which can wait"
    shows: {dive: catch-up}
  - id: forks
    asks:
      - When is a deposit final?
      - How many confirmations do we need?
      - Can the chain reorganize?
      - Do we have to handle forks?
      - How deep can a reorg be?
    answer: Forks that replace the newest block or two happen every day. Our risk team treats 30 blocks as final, which is about 6 minutes, but a deeper fork is possible.
    confirmed: Shallow forks are routine; 30 blocks count as final
  - id: theft
    asks:
      - What's the threat model?
      - What about security?
      - Do we need cold storage?
      - How much can be in the hot wallet?
      - Do we screen withdrawals?
      - What are the compliance requirements?
    answer: Even someone who takes over our servers must not reach more than 2% of the coins. Check every withdrawal against limits and a sanctions list before it's signed.
    confirmed: At most 2% of coins at risk; screen before signing
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month, not counting the signer or network fees."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: reads, label: Balance checks at peak, formula: checks / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 579, senior: 2315, staff: 6944}}
  - {id: withdrawals, label: Withdrawals at peak, formula: reads / 40, unit: /s, accept: [0.5, 2], expected: {junior: 14.5, senior: 57.9, staff: 174}}
  - {id: deposits, label: Deposits at peak, formula: reads / 20, unit: /s, accept: [0.5, 2], expected: {junior: 28.9, senior: 116, staff: 347}}
  - id: requests
    label: Requests at peak
    formula: reads + withdrawals + deposits
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 622, senior: 2488, staff: 7465}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about a day when prices move?"}
  - {id: storage, label: Storage for 7 years, formula: checks * 3 / 40 * 2 KB * 2555, unit: TB, accept: [0.3, 3], expected: {junior: 3.83, senior: 15.3, staff: 46}}
counted: [requests, withdrawals, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: transfers, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-signer, catch-up]

deepDives:
  - id: slow-signer
    when: the signer got slow
    ask: For 12 seconds, the signer takes 6 seconds per call instead of 400 ms. Every call still goes through, and we keep measuring for another 30 seconds. An idempotency key on your arrow stands for reusing the nonce. What happens to withdrawals?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: twice, ask: "How many withdrawals a second are sent twice, on average?", unit: /s, within: 3x}]
    event: {component: signer, set: {slower: 15}, lasts: 12s, done: 30s}
    missed: "{result} What makes a second attempt the same transaction as the first?"
    strong: Reserve the coins and respond with “pending”. A worker saves a nonce for the withdrawal before it calls the signer, and every retry uses it. The chain accepts only one transaction per account and nonce.
  - id: catch-up
    when: a node caught up with the chain
    ask: A node was stuck on an abandoned fork. It catches up and reports {backlog} deposits. Unless workers take them off a queue, they hit your services within five seconds. What happens to withdrawals and balance checks?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: freshness, ask: "How long does a withdrawal wait to be sent?", unit: s, within: 2x}]
    event: {component: indexer, add: backlog, of: deposit, bulk: true}
    missed: "{result} Do deposits have workers of their own?"
    strong: Give deposits their own workers, which go through the blocks at a pace that the ledger can take. Crediting late is safe, and withdrawals never wait behind deposits.
  - id: growth
    ask: Traffic grows tenfold. Which of your parts breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by its share of the requests, and take the lowest. Balance checks are most of the load, and they can come from a copy. Reservations can't.
  - id: fork
    ask: You've recorded a deposit, and then the chain replaces its block with one that doesn't contain it. How do you notice, and what happens to the customer's balance?
    predict: [{measure: words}]
    strong: A new block's parent hash doesn't match the one we stored. We walk back to the common ancestor, reverse the deposits after it, and apply the new blocks. Deposits can't be spent until they have enough confirmations, so only a very deep fork costs money.
  - id: stuck
    ask: A withdrawal has been waiting for an hour, because its fee is too low. The customer wants it sent again or canceled. What do you do?
    predict: [{measure: words}]
    strong: Sign a replacement with the same nonce and a higher fee, and watch both hashes. To cancel, make the replacement a payment to our own wallet. The coins stay reserved until one of the two transactions is final.
  - id: break-in
    levels: [senior, staff]
    ask: An attacker controls your API servers and can write to your database. What do you check before signing, and how much can they take?
    predict: [{measure: words}]
    strong: The signer doesn't trust our database. It verifies the customer's approval, the destination and its own limits, and its keys never leave it. It only holds 2% of the coins, and a refill from cold storage takes several people.

answers:
  api:
    - POST /withdrawals with an idempotency key, an asset, an amount, an address and the customer's approval; returns “pending”
    - GET /balances returns pending, available and reserved amounts, as integers in strings
  data:
    - entries (transfer, account, asset, amount), append-only, and balances (account, asset, available)
    - withdrawals (id, customer, key, address, amount, status, wallet, nonce), unique (chain, wallet, nonce)
    - blocks (chain, height, hash, parent) and deposits (chain, transaction, position, block, status)
  tradeOffs:
    - Customers wait minutes for a deposit, so that a fork rarely costs us money.
    - A withdrawal with an unknown result stays reserved until the chain settles it.
    - A small hot wallet limits theft, but large withdrawals wait for a refill.
