title: Design for blockchain reorganizations
aliases: [Reorgs, Blockchain indexer, Deposit tracker]
problem: We follow two blockchains, Granite and Quartz, and credit our customers' deposits. Sometimes a chain replaces its last blocks with different ones. Balances have to stay correct.
opening: Let's design the service that credits deposits. What would you like to know?
minutes: 45

# checks is per day, peak is times the average, and replaced is deposits in one deep reorganization.
scale:
  junior:
    values: {checks: 6000000, peak: 4, replaced: 25000, budget: 6500}
  senior:
    values: {checks: 30000000, peak: 4, replaced: 40000, budget: 6500}
  staff:
    values: {checks: 120000000, peak: 4, replaced: 100000, budget: 9000}
varies: [checks]
parts: [{kind: external, takes: 40}]

given: [customers, deposit addresses]
requests:
  - id: balance
    rate: reads
    readsFrom: [granite, quartz]
    needs:
      - says: A balance check reads our records
        path: [service, database]
        missing: Customers can't see their balance.
        hint: For every balance check, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: granite
    rate: granites
    writes: true
    needs:
      - says: A deposit on Granite is checked against a node (a share of 1% or more)
        path: [service, external]
        timing: later
        share: 0.01
        missing: Nothing checks that a deposit on Granite is really in the chain.
        hint: A notification is only a hint. A service or a worker has to fetch its block from the node provider, which is an external service.
      - says: A deposit on Granite is recorded
        path: [service, database]
        timing: later
        missing: Deposits on Granite are never credited.
        hint: Deposits arrive as requests. A service or a worker has to write each one to a database.
  - id: quartz
    rate: quartzes
    writes: true
    needs:
      - says: A deposit on Quartz is checked against a node (a share of 1% or more)
        path: [service, external]
        timing: later
        share: 0.01
        missing: Nothing checks that a deposit on Quartz is really in the chain.
        hint: A service or a worker has to fetch Quartz's blocks from the node provider, too.
      - says: A deposit on Quartz is recorded
        path: [service, database]
        timing: later
        missing: Deposits on Quartz are never credited.
        hint: A service or a worker has to write each deposit on Quartz to a database, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we handle withdrawals?
      - Do we manage keys?
      - Do we need trading?
    answer: Record deposits, and show pending and available balances. Other services spend the available balance. Skip keys, withdrawals and trading.
    confirmed: Record deposits; show pending and available balances
    shows: {drawn: [search index, model server]}
  - id: checks
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How often do customers check their balance?
      - What's the read volume?
    answer: Customers check their balance {checks} times a day.
    confirmed: "{checks} balance checks a day"
  - id: deposits
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How many deposits do we get?
      - What's the write volume?
    answer: For every 100 balance checks, we get 10 deposits on Quartz and 2 on Granite.
    confirmed: 10 Quartz and 2 Granite deposits per 100 checks
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: When prices move, we get 4 times the average.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How big is a deposit?
      - Do we store whole blocks?
      - How long do we keep records?
    answer: A deposit takes 1 KB with its ledger entries, and we keep it for seven years. You don't have to store other people's transactions.
    confirmed: 1 KB per deposit, for 7 years
    shows: {estimate: storage}
  - id: finality
    asks:
      - When is a deposit final?
      - How many confirmations do we need?
      - How often is there a new block?
      - Are the chains proof of work?
      - When can a customer spend a deposit?
    answer: Both chains follow the branch with the most work, so no block is ever certain. Granite has a block a minute, and we wait for 20 confirmations. Quartz has one every 2 seconds, and we wait for 300.
    confirmed: 20 confirmations on Granite; 300 on Quartz
  - id: correctness
    asks:
      - What happens to a transaction in a replaced block?
      - Can a deposit show up twice?
      - How consistent does it have to be?
      - Can a balance go negative?
      - Who pays if a deposit disappears?
    answer: Most transactions come back in another block, and some never do. Never credit one twice. If a credited deposit disappears, the customer owes us, and auditors want the whole history.
    confirmed: Transactions can move or vanish; never credit one twice
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How soon must a deposit show up?
      - How fresh does a balance have to be?
    answer: 99% of requests should take under 500 ms. A deposit should normally show as pending within 5 seconds of its notification.
    confirmed: p99 under 500 ms; pending within 5 seconds
    shows: {objective: latency}
  - id: nodes
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - How do we learn about new blocks?
      - Do we run our own nodes?
      - Can we trust the node?
      - What if the node is down?
    answer: A provider runs the nodes, and notifies us of each deposit. Notifications can be lost or outdated, so check the block, which takes 40 ms. While the nodes are slow, deposits may take 30 seconds, but at most 1 request in 1,000 may fail.
    confirmed: Notifications are hints; under 0.1% of requests fail, even while nodes are slow
    shows: {dive: slow-nodes}
  - id: depth
    asks:
      - How deep can a reorg be?
      - How often do reorganizations happen?
      - Are there sudden bursts?
      - Are the chains independent?
    answer: One or two blocks are replaced every day. Quartz's worst reorganization made us redo {replaced} deposits. That chain may then take minutes, but Granite mustn't be delayed.
    confirmed: Up to {replaced} Quartz deposits to redo, without delaying Granite
    shows: {dive: deep-reorg}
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
  - {id: reads, label: Balance checks at peak, formula: checks / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 278, senior: 1389, staff: 5556}}
  - {id: quartzes, label: Quartz deposits at peak, formula: reads / 10, unit: /s, accept: [0.5, 2], expected: {junior: 27.8, senior: 139, staff: 556}}
  - {id: granites, label: Granite deposits at peak, formula: reads / 50, unit: /s, accept: [0.5, 2], expected: {junior: 5.56, senior: 27.8, staff: 111}}
  - id: requests
    label: Requests at peak
    formula: reads + quartzes + granites
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 311, senior: 1556, staff: 6222}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about when prices move?"}
  - {id: storage, label: Storage for 7 years, formula: checks * 0.12 * 1 KB * 2555, unit: TB, accept: [0.3, 3], expected: {junior: 1.84, senior: 9.2, staff: 36.8}}
counted: [requests, quartzes, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: deposits, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-nodes, deep-reorg]

deepDives:
  - id: slow-nodes
    when: the nodes got slow
    ask: The provider's nodes switch branches, and for 8 seconds, they take 4 seconds per call instead of 40 ms. What happens to balance checks, and to new deposits?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How late do the slowest deposits show up?", unit: s, within: 2x}]
    event: {component: nodes, set: {slower: 100}, lasts: 8s, done: 30s}
    missed: "{result} Does anybody have to wait for a node?"
    strong: Serve balances from our database, and follow the chains in the background. Until a node answers, nothing gains confirmations, and then we resume from our saved block.
  - id: deep-reorg
    when: Quartz replaced many blocks
    ask: Quartz switches branches, and {replaced} deposits have to be redone. Unless workers take them off a queue, they hit your services within five seconds. What happens to Granite's deposits?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How long does a Granite deposit take to show up?", unit: s, within: 2x}]
    event: {component: quartz-follower, add: replaced, of: quartz, bulk: true}
    missed: "{result} Does each chain have workers of its own?"
    strong: Give each chain its own follower and position. It may fetch blocks in parallel, but applies them in order. The other chain never waits for it.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. Balance checks can move to replicas, but spending has to check the primary.
  - id: detect
    ask: You've processed block 102. The node now gives you a block 103 from a branch that split off after 100. How do you notice, and what do you do?
    predict: [{measure: words}]
    strong: Its parent hash isn't the hash of our 102. Follow the parents back to 100, undo 102 and 101, and apply the new blocks in order. Commit the changes together with our position.
  - id: spent
    ask: You credited a deposit after enough confirmations, and the customer spent it. Now its block is gone. What do you do?
    predict: [{measure: words}]
    strong: Stop crediting that chain, freeze the account, and page a person. If the transaction doesn't come back, add a reversing entry, which leaves a debt. Only more confirmations and limits could have reduced the loss.
  - id: split
    levels: [senior, staff]
    ask: Granite changes its rules, and half of the network refuses. Both branches keep growing. What do your customers own?
    predict: [{measure: words}]
    strong: Coins from before the split now exist on both branches. Pause the chain, snapshot balances at the last shared block, and let the business decide what to support. Check for replay protection before anything is sent.

answers:
  api:
    - GET /balances returns pending and available amounts for each asset
    - GET /deposits returns each deposit's state and confirmations
    - POST /notifications from the provider only wakes up the chain's follower
  data:
    - blocks (chain, hash, parent, height, canonical), and each chain's current tip
    - sightings (block, transaction, position, customer, amount), for every block in which we saw a deposit
    - credits, unique by chain, transaction and position, with append-only ledger entries
  tradeOffs:
    - More confirmations make a loss less likely, and make every customer wait longer.
    - One writer per chain is easy to keep correct, and limits how fast that chain catches up.
    - When nodes disagree, we stop crediting, so deposits are late instead of wrong.
