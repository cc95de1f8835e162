title: Design checkout for an online store
problem: Orders, inventory and payments are separate services, each with its own database. Never sell an item that we don't have, and never charge for an order that we can't fill.
opening: Let's design the checkout of a large online store. Where would you like to start?
minutes: 45

# Ordinary orders per day, peak (times the average), and orders at the start of a launch.
scale:
  junior:
    values: {orders: 1000000, peak: 6, rush: 20000, budget: 13000}
  senior:
    values: {orders: 6000000, peak: 6, rush: 40000, budget: 13000}
  staff:
    values: {orders: 24000000, peak: 6, rush: 80000, budget: 18000}
varies: [orders]
parts: [{kind: external, takes: 200, effect: charges a card}, {kind: worker, takes: 10}]

given: [catalog, customers, initial stock]
requests:
  - id: status
    rate: reads
    readsFrom: [order, launch]
    needs:
      - says: A status check finds its order
        path: [service, database]
        missing: Customers can't see their orders.
        hint: For every status check, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: order
    rate: checkouts
    writes: true
    needs:
      - says: An order is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store orders.
        hint: A service has to save every order in a database, or hand it to a queue that leads to one.
      - says: An order reaches the card provider
        path: [service, external]
        timing: later
        missing: Nobody pays for their order.
        hint: A service or a worker has to call the card provider. Draw it as the only external service.
  - id: launch
    rate: launches
    writes: true
    needs:
      - says: An order for a launch item is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store orders for launch items.
        hint: A service has to save every launch order in a database, or hand it to a queue that leads to one.
      - says: An order for a launch item reaches the card provider
        path: [service, external]
        timing: later
        missing: Nobody pays for launch items.
        hint: A service or a worker has to call the card provider for launch orders, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Do we need a catalog or a cart?
      - Do we handle shipping?
      - What about returns?
      - What can customers do?
    answer: Customers place an order and check its status. Skip the catalog, search, the cart, shipping and returns.
    confirmed: Place an order, and check its status
    shows: {drawn: [search index, object storage]}
  - id: orders
    essential: true
    asks:
      - How many orders do we get per day?
      - What scale should I plan for?
      - How many checkouts per second?
      - How much traffic do we get?
      - What's the write volume?
    answer: "We take {orders} ordinary orders a day. Launch items, such as a new console, add another 2%."
    confirmed: "{orders} orders a day, plus 2% for launch items"
  - id: checks
    essential: true
    asks:
      - How often do customers check an order?
      - What's the ratio of reads to writes?
      - Does the page poll for the status?
      - How read-heavy is it?
      - How many status requests do we get?
    answer: We get about 4 status checks for every ordinary order.
    confirmed: 4 status checks per order
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - What about Black Friday?
    answer: The busiest hour of the year has 6 times the average traffic.
    confirmed: Peak is 6 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is an order?
      - How many items are in an order?
      - How long do we keep orders?
      - How much data do we store?
      - What's the retention period?
    answer: An order has about three items, and takes 3 KB with its history. We keep it for five years.
    confirmed: 3 KB per order, for 5 years
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - Does the customer need a confirmation right away?
      - Can checkout be asynchronous?
      - What p99 do we need?
      - What are the non-functional requirements?
    answer: Respond to 99% of requests within a second. “We've received your order” is enough, as long as we normally confirm or decline it within 5 seconds.
    confirmed: 99% of responses in 1 second; orders confirmed or declined in 5
    shows: {objective: latency}
  - id: provider
    asks:
      - How reliable are payments?
      - What if the card provider is slow?
      - How long does a payment take?
      - Does the provider support idempotency keys?
      - Can we authorize first and capture later?
      - What availability do we need?
      - What error rate is acceptable?
    answer: The card provider takes 200 ms, but sometimes seconds. It accepts idempotency keys, and can authorize, capture and void. While it's slow, a decision may take 25 seconds, but nobody may pay twice, and at most 1 request in 1,000 may fail.
    confirmed: While the provider is slow, keep taking orders, and decide within 25 seconds
    shows: {dive: slow-payments}
  - id: launch
    asks:
      - Do we have flash sales?
      - Are some items much more popular than others?
      - What happens at a product launch?
      - Are there sudden bursts?
      - Can everyone want the same item?
      - Is the load skewed?
    answer: "A launch brings {rush} orders for one item at once, and we have stock for nearly all of them. We know the item ahead of time. Its buyers can wait minutes for a decision, but other customers can't."
    confirmed: "Up to {rush} launch orders at once, which can wait"
    shows: {dive: launch}
  - id: stock
    asks:
      - Is overselling ever acceptable?
      - Do we allow backorders?
      - Can we fill part of an order?
      - How important is consistency?
      - Are there several warehouses?
    answer: Never oversell. An order gets all of its items or none, and you can assume a single warehouse.
    confirmed: No overselling, and no partial orders
  - id: databases
    asks:
      - Can the services share a database?
      - Can we use a distributed transaction?
      - Is two-phase commit an option?
      - Who owns the inventory data?
      - Can I merge the services?
    answer: Three teams own the three services, and no transaction can span their databases.
    confirmed: No transaction spans two services
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for all three services, without card fees."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: checkouts, label: Ordinary orders at peak, formula: orders / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 69.4, senior: 417, staff: 1667}}
  - {id: launches, label: Launch orders at a normal peak, formula: checkouts / 50, unit: /s, accept: [0.5, 2], expected: {junior: 1.39, senior: 8.33, staff: 33.3}}
  - {id: reads, label: Status checks at peak, formula: checkouts * 4, unit: /s, accept: [0.5, 2], expected: {junior: 278, senior: 1667, staff: 6667}}
  - id: requests
    label: Requests at peak
    formula: checkouts + launches + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 349, senior: 2092, staff: 8367}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
  - {id: storage, label: Storage for 5 years, formula: orders * 1.02 * 3 KB * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 5.58, senior: 33.5, staff: 134}}
counted: [requests, checkouts, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 1s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: orders, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [slow-payments, launch]

deepDives:
  - id: slow-payments
    when: payments got slow
    ask: For eight seconds, the card provider takes 3 seconds per call instead of 200 ms. We keep measuring for 25 seconds after it recovers. What happens to the orders in between?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How long do the slowest 1% of orders take?", unit: s, within: 2x}]
    event: {component: provider, set: {slower: 15}, lasts: 8s, done: 25s}
    missed: "{result} Which steps does the customer really have to wait for?"
    strong: Save the order, respond, and let workers run the remaining steps. The stock stays reserved while they retry the payment with the same idempotency key.
  - id: launch
    when: everyone ordered the same item
    ask: At noon, {rush} launch orders arrive at once, and we have stock for nearly all of them. Workers take jobs in the order they arrive. What happens to ordinary orders?
    predict: [{measure: freshness, ask: "How long does an ordinary order wait for its decision?", unit: s, within: 2x}]
    event: {component: launch-saga, add: rush, of: launch, bulk: true}
    missed: "{result} Give launch orders workers of their own, all the way to the payment."
    strong: Send launch orders to their own queue and workers. They're decided in turn, at a pace that inventory can take, and ordinary orders never wait behind them.
  - id: growth
    ask: The store grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Count how often a request reaches each part, since one order makes several calls. Divide the part's capacity by that number. The lowest result is the limit.
  - id: crash
    ask: A server reserves an order's items, and crashes before it charges the card. What happens to the order, and to the stock?
    predict: [{measure: words}]
    strong: The order and its next step were saved before the call, so another worker picks it up. It repeats the reservation under the order's ID, which changes nothing, and goes on to the payment. If that's declined, it releases the stock.
  - id: last-item
    ask: One unit is left, and two orders reach inventory at the same moment. One of them is also delivered twice. Why do you sell exactly one unit?
    predict: [{measure: words}]
    strong: One transaction inserts a reservation that's unique per order and item, and subtracts only where enough is available. The other order updates no row, and the duplicate finds its reservation.
  - id: failed-undo
    levels: [senior, staff]
    ask: You have to cancel an order after the card was charged, and the refund fails, too. What now?
    predict: [{measure: words}]
    strong: The order stays in a saved “refunding” state, and we retry with the same key. After a deadline, a person takes over. Capturing the payment last makes most refunds unnecessary.

answers:
  api:
    - POST /orders with an idempotency key, the items and a card token; returns 202 and “pending”
    - GET /orders/ID returns pending, confirmed, or declined with a reason
  data:
    - orders (id, customer, key, items, total, step, next_attempt_at) and an outbox, in the orders database
    - stock (item, available) and reservations (order, item, quantity, state), in the inventory database
    - payments (order, amount, state), in the payments database
  tradeOffs:
    - We can accept an order and decline it seconds later.
    - Stock that's reserved for a card that then fails looks sold out in the meantime.
    - Launch buyers wait minutes, so that nobody else does.
