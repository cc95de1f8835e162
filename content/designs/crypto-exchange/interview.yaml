title: Design a crypto exchange
problem: Customers place orders to buy and sell a few hundred currency pairs. We match them fairly, publish the prices, and keep everyone's balance right.
opening: Let's design the trading core of a crypto exchange. What do you need from me?
minutes: 45

# Orders per day, peak (times the average), and orders when a new pair opens.
scale:
  junior:
    values: {orders: 5000000, peak: 5, rush: 50000, budget: 8000}
  senior:
    values: {orders: 40000000, peak: 5, rush: 100000, budget: 9500}
  staff:
    values: {orders: 120000000, peak: 5, rush: 200000, budget: 18000}
varies: [orders]

given: [accounts, trading pairs]
requests:
  - id: book
    rate: reads
    readsFrom: [order]
    needs:
      - says: A price request finds a copy of the order book
        path: [service, cache or memory or database]
        missing: Customers can't see prices.
        hint: For every price request, a service or a WebSocket gateway has to read a cache, an in-process cache or a database.
  - id: order
    rate: placing
    writes: true
    needs:
      - says: An order goes through a log (a queue) to a matcher (workers)
        path: [service, queue, worker]
        timing: stored
        missing: Orders don't reach a matcher through a log.
        hint: A service has to append every order to a log, which feeds a matcher. Draw the log as a queue, and the matchers as workers, even if they'd share a process.
      - says: An order's result reaches the ledger
        path: [worker, database]
        timing: later
        missing: Trades are never settled.
        hint: The matchers, or something that they feed, have to write to a database.
  - id: listing
    rate: listings
    writes: true
    needs:
      - says: An order for the newest pair goes through a log to a matcher
        path: [service, queue, worker]
        timing: stored
        missing: Orders for the newest pair don't reach a matcher through a log.
        hint: A service has to append listing orders to a queue that feeds workers, too.
      - says: Its result reaches the ledger
        path: [worker, database]
        timing: later
        missing: Trades in the newest pair are never settled.
        hint: The workers that match listing orders, or something that they feed, have to write to a database.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Which order types do we support?
      - Do we handle deposits and withdrawals?
      - Do we offer margin or futures?
      - How many pairs are there?
    answer: Customers place limit and market orders on 300 pairs, cancel them, and watch the order book. Skip deposits, withdrawals, margin and charts.
    confirmed: Place and cancel orders on 300 pairs, and show the book
    shows: {drawn: [search index]}
  - id: orders
    essential: true
    asks:
      - How many orders do we get per day?
      - What scale should I plan for?
      - How many trades per second?
      - How much traffic do we get?
      - What's the write volume?
    answer: "We get {orders} orders a day, counting cancellations. The newest pair, our latest listing, adds another 2%."
    confirmed: "{orders} orders a day, plus 2% for the latest listing"
  - id: prices
    essential: true
    asks:
      - How often do customers look at prices?
      - What's the ratio of reads to writes?
      - How much market data do we serve?
      - How read-heavy is it?
      - How many requests for the order book do we get?
    answer: For every order, we get two requests for prices, which show the order book.
    confirmed: 2 price requests per order
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - What about a volatile day?
    answer: A volatile hour has 5 times the average traffic.
    confirmed: Peak is 5 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is an order?
      - How long do we keep orders?
      - What's the retention period?
      - How much data do we store?
      - What do regulators need?
    answer: An order takes 500 bytes with its results. We keep all of them for five years.
    confirmed: 500 bytes per order, for 5 years
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - Do we need microsecond latency?
      - How quickly must an order be matched?
      - What p99 do we need?
      - What are the non-functional requirements?
    answer: Respond to 99% of requests within 100 ms. “Received” is enough for an order, if it's normally matched and in the ledger within a second.
    confirmed: 99% of responses in 100 ms, and results in 1 second
    shows: {objective: latency}
  - id: uptime
    asks:
      - What availability do we need?
      - What if the database goes down?
      - Can we halt trading during a failover?
      - Can settlement lag behind trading?
      - What error rate is acceptable?
      - Which failures do we have to survive?
    answer: Our databases share a storage system that sometimes stalls for 3 seconds. Trading and prices must carry on, with at most 1 request in 1,000 failing. The ledger may then be up to 10 seconds behind.
    confirmed: Keep trading while the databases stall; the ledger may lag by 10 seconds
    shows: {dive: database-stall}
  - id: listing
    asks:
      - Are some pairs much busier than others?
      - What happens when we list a new coin?
      - Are there sudden bursts?
      - Is the load skewed?
      - Can one pair slow down the others?
    answer: "When a new pair opens, it gets {rush} orders at once. They may take minutes, as long as they stay in sequence. The other pairs must not slow down."
    confirmed: "Up to {rush} orders at once for a new pair, which can wait"
    shows: {dive: new-listing}
  - id: fairness
    asks:
      - How are orders matched?
      - Which order goes first?
      - What does fair mean here?
      - Can orders be partially filled?
      - Can we lose an order that we've acknowledged?
    answer: The best price goes first, and then the earliest order. Partial fills are normal. We can never lose an acknowledged order, and must be able to show why each trade happened.
    confirmed: Price, then time; never lose an acknowledged order
  - id: funds
    asks:
      - Do we check balances before trading?
      - Can a balance go negative?
      - Is one balance shared between pairs?
      - Do trades happen on the blockchain?
      - When do we reserve funds?
    answer: Trades only change our own ledger. A customer has one balance per currency for all pairs, and it must never go negative.
    confirmed: One balance per currency, never negative
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for the trading core."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: placing, label: Orders at peak, formula: orders / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 289, senior: 2315, staff: 6944}}
  - {id: listings, label: Orders for the newest pair at a normal peak, formula: placing / 50, unit: /s, accept: [0.5, 2], expected: {junior: 5.79, senior: 46.3, staff: 139}}
  - {id: reads, label: Price requests at peak, formula: placing * 2, unit: /s, accept: [0.5, 2], expected: {junior: 579, senior: 4630, staff: 13889}}
  - id: requests
    label: Requests at peak
    formula: placing + listings + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 874, senior: 6991, staff: 20972}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about a volatile hour?"}
  - {id: storage, label: Storage for 5 years, formula: orders * 1.02 * 500 B * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 4.65, senior: 37.2, staff: 112}}
counted: [requests, placing, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 100ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: orders, percentile: 99, under: 1s}
  cost: {under: budget, per: month}

flawed: [database-stall, new-listing]

deepDives:
  - id: database-stall
    when: the databases stalled
    ask: Every database stalls for 3 seconds, while the logs and caches keep working. We keep measuring for another 10 seconds. Can customers still trade and see prices?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: latency, ask: "What's the p99?", unit: ms, within: 2x}]
    event: {component: ledger, also: storage or index, set: {servers: 0}, lasts: 3s, done: 10s}
    missed: "{result} Does any request wait for a database?"
    strong: The log is the source of truth. Balances and books live in memory, and can be rebuilt from it. The ledger database only follows the log, so it can fall behind, retry, and catch up.
  - id: new-listing
    when: a new pair opened
    ask: A new pair opens, and gets {rush} orders at once. They pile up at the first workers that they reach. What happens to the other pairs?
    predict: [{measure: freshness, ask: "How long does an order for another pair take?", unit: s, within: 2x}]
    event: {component: listing-matcher, add: rush, of: listing, bulk: true}
    missed: "{result} Which workers does the new pair share with the others?"
    strong: Give the new pair its own log, matcher and settlement before it opens. Its orders still go one at a time, and only its own traders wait.
  - id: growth
    ask: Volume grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by its share of the requests, and take the lowest. More matchers only help across pairs, since one pair's orders can't be split.
  - id: matcher-crash
    ask: A matcher crashes halfway through an order that fills against three others. One of the three trades has been published. What state are you in, and how do you recover?
    predict: [{measure: words}]
    strong: The order was in the replicated log before it ran. A standby replays from a snapshot and produces the same three trades, with the same IDs, so consumers skip the first. The old matcher is fenced off, in case it's only paused.
  - id: double-spend
    ask: A customer has $1,000. At the same moment, they place a $1,000 order on each of two pairs, which have different matchers. What stops both from trading?
    predict: [{measure: words}]
    strong: Each account has one owner that reserves funds before an order reaches any matcher. It handles that account's orders one at a time, so the second finds nothing left. Only a fill or a confirmed cancellation frees the reservation.
  - id: fairness
    levels: [senior, staff]
    ask: A trader says that they canceled before their order was filled, and that somebody jumped the line. How do you show what happened?
    predict: [{measure: words}]
    strong: Orders and cancellations for a pair get sequence numbers in one log, and only those numbers decide what came first. Matching is deterministic, so an auditor can replay the log and get the same trades.

answers:
  api:
    - POST /orders with the client's order ID, a pair, a side, a price and a quantity; DELETE /orders/ID asks to cancel
    - GET /books/PAIR returns a snapshot with a sequence number, and a stream sends the changes after it
  data:
    - log (pair, sequence, command), append-only and replicated
    - in memory, each pair's price levels with a queue of orders at each, and each account's available and reserved funds
    - trades (pair, sequence, fill, maker, taker, price, quantity) and entries (trade, account, currency, amount)
  tradeOffs:
    - One matcher per pair makes trading fair and replayable, but limits that pair to one thread.
    - The ledger database can be seconds behind, so withdrawals can't rely on it.
    - If a pair's log loses its majority, we halt that pair rather than guess.
