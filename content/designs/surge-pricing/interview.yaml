title: Design surge pricing
problem: A ride-hailing app raises its prices where riders outnumber drivers, and lowers them again afterward. Riders see a price before they order.
opening: Let's design surge pricing. What would you like to ask first?
minutes: 45

# Per day, except peak (times the average), zones, and crowd (events at once).
scale:
  junior:
    values: {quotes: 6000000, events: 14400000, zones: 500, peak: 3, crowd: 30000, budget: 11000}
  senior:
    values: {quotes: 30000000, events: 72000000, zones: 2500, peak: 3, crowd: 40000, budget: 12000}
  staff:
    values: {quotes: 120000000, events: 288000000, zones: 10000, peak: 3, crowd: 45000, budget: 24000}
varies: [quotes, events, zones]
parts: [{kind: model, takes: 5}]

given: [zones, base fares, pricing rules]
requests:
  - id: quote
    rate: quoting
    readsFrom: [event]
    needs:
      - says: A quote gets its zone's multiplier
        path: [service, cache or memory or database or model]
        timing: optional
        missing: Quotes never include a surge.
        hint: For every quote, a service has to get the multiplier from a cache, its own memory, a database or the model server.
  - id: order
    rate: ordering
    writes: true
    needs:
      - says: An order is stored with its price
        path: [service, database]
        timing: stored
        missing: Your design forgets what riders agreed to pay.
        hint: A service has to save every order in a database.
  - id: event
    rate: counting
    writes: true
    needs:
      - says: Counts of events reach the model server (a share of 1% or more)
        path: [service, model]
        timing: later
        share: 0.01
        missing: Supply and demand never change a price.
        hint: Events have to lead to a model server. One call per zone every 10 seconds is a share of 10% on that arrow, or as little as 1% if you batch zones.
      - says: Events lead to stored multipliers (a share of 1% or more)
        path: [service, cache or memory or database]
        timing: later
        readBy: quote
        share: 0.01
        missing: Quotes never see new multipliers.
        hint: Whatever handles events has to save the multipliers in the cache or database that quotes read. Use the same share as for the model server.

facts:
  - id: scope
    asks:
      - What features do we need?
      - Do we match riders with drivers?
      - Do we calculate the base fare?
      - Do we handle payments?
      - Do drivers see the surge?
      - What's in scope?
    answer: Keep a multiplier for every zone, since drivers see them all on a map. Quote a price, and record it when the rider orders. The base fare is given. Skip matching and payments.
    confirmed: A multiplier for every zone, quotes, and the price of each order
    shows: {drawn: [payment service, payments, matching service, matching, search index]}
  - id: quotes
    essential: true
    asks:
      - How many quotes do we get per day?
      - What scale should I plan for?
      - How many riders check a price?
      - How many rides are there?
      - What's the read volume?
      - How much traffic do we get?
    answer: "{quotes} quotes a day, and one in ten becomes an order."
    confirmed: "{quotes} quotes a day; 1 in 10 becomes an order"
  - id: events
    essential: true
    asks:
      - How do we measure supply and demand?
      - How many events do we get?
      - What data comes in?
      - How do we know where drivers are free?
      - What's the write volume?
    answer: "Apps send an event when a rider opens the app, and regularly while a driver is free. That's {events} events a day."
    confirmed: "{events} supply and demand events a day"
  - id: zones
    essential: true
    asks:
      - How many zones are there?
      - How big is a surge area?
      - How is the map divided?
      - How often do prices change?
      - How often do we recompute the multiplier?
    answer: "We have {zones} zones, each the size of a neighborhood. Each gets a new multiplier every 10 seconds."
    confirmed: "{zones} zones, repriced every 10 seconds"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Saturday night brings 3 times the average, for quotes and events alike.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: latency
    asks:
      - How fast does a quote have to be?
      - What's our latency target?
      - What p99 do we need?
      - How long can a rider wait for a price?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 150 ms.
    confirmed: 99% of requests take under 150 ms
    shows: {objective: latency}
  - id: crowd
    asks:
      - Are there sudden bursts?
      - What happens when a game ends?
      - Can demand spike in one place?
      - How quickly must prices react?
      - How far behind can the counts be?
      - Can we process events asynchronously?
    answer: "When a game ends, {crowd} people open the app within five seconds. Even then, we have to count each event within 30 seconds, and quotes can't slow down or fail."
    confirmed: "Up to {crowd} events at once; each counted within 30 seconds"
    shows: {dive: stadium}
  - id: model
    asks:
      - How is the multiplier calculated?
      - Is there a pricing model?
      - Do I have to design the formula?
      - How fast is the model?
      - How reliable is the model server?
      - Do we use machine learning?
    answer: A trained model turns the counts of a zone and its neighbors into a multiplier. We run it on our own model servers. It takes 5 ms, and a bad release can hang all of them.
    confirmed: Our model servers take 5 ms per zone, and can hang
    shows: {dive: model-hangs}
  - id: failures
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - Can we show a stale price?
      - What do we charge if pricing is down?
      - Is no surge better than no quote?
      - Can we fall back to the base fare?
    answer: At most 1 request in 1,000 may fail, even while the model is down. A multiplier may be five minutes old. After that, charge the base fare.
    confirmed: Under 0.1% fail; a multiplier may be 5 minutes old, then no surge
    shows: {dive: model-hangs}
  - id: promise
    asks:
      - How long is a quote valid?
      - Can the price change after the rider sees it?
      - Do we lock the price?
      - Which price does the rider pay?
      - Do quotes expire?
    answer: A rider who orders within two minutes pays exactly the quoted price.
    confirmed: A quote is binding for 2 minutes
  - id: audit
    asks:
      - Do we keep a history of prices?
      - Are there legal limits on surge?
      - Do we need an audit log?
      - What happens in an emergency?
      - How long do we keep data?
    answer: Cities can cap the multiplier in an emergency. We keep every multiplier with its inputs for a year, at 200 bytes each.
    confirmed: Emergency caps; keep each multiplier for a year, 200 bytes each
    shows: {estimate: storage}
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month, including the model servers."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: quoting, label: Quotes at peak, formula: quotes / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 208, senior: 1042, staff: 4167}}
  - {id: ordering, label: Orders at peak, formula: quoting / 10, unit: /s, accept: [0.5, 2], expected: {junior: 20.8, senior: 104, staff: 417}}
  - {id: counting, label: Events at peak, formula: events / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 500, senior: 2500, staff: 10000}}
  - id: requests
    label: Requests at peak
    formula: quoting + ordering + counting
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 729, senior: 3646, staff: 14583}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about Saturday night?"}
  - {id: repricing, label: New multipliers, formula: zones / 10, unit: /s, accept: [0.5, 2], expected: {junior: 50, senior: 250, staff: 1000}}
  - {id: storage, label: A year of multipliers, formula: zones * 8640 * 365 * 200 B, unit: TB, accept: [0.3, 3], expected: {junior: 0.315, senior: 1.58, staff: 6.31}}
counted: [requests, repricing, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 150ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: events, percentile: 99, under: 30s}
  cost: {under: budget, per: month}

flawed: [stadium, model-hangs]

deepDives:
  - id: stadium
    when: a stadium emptied
    ask: A game ends, and {crowd} people open the app within five seconds. Each one sends a demand event. What happens to quotes, and how soon have you counted the crowd?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: freshness, ask: "How long until an event is counted?", unit: s, within: 2x}]
    event: {component: counters, add: crowd, of: event, lasts: 5s, done: 30s}
    missed: "{result} Where can events wait for a few seconds, and how fast can you count them?"
    strong: Queue the events, and let workers count them by zone, fast enough to clear a crowd in 30 seconds. Quotes only read finished multipliers, so they don't wait for any of it.
  - id: model-hangs
    when: the pricing model hung
    ask: After a bad release, every model server accepts calls and never answers. What price do riders see?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: model, set: {servers: 0}}
    missed: "{result} Which requests wait for the model, and do they have to?"
    strong: Run the model in the background, and store each multiplier with its time. Quotes use the last one for five minutes, and then the base fare. No request waits for the model.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Find the part with the least capacity for its share of the requests. Most requests are events, so start with the parts that take them in and count them.
  - id: honor
    ask: A rider sees $18, and orders a minute later. By then, the same ride costs $27. How do you know what to charge?
    predict: [{measure: words}]
    strong: The order carries a quote that we stored or signed, with the rider, the trip, the price and an expiration time. We check it, and save $18 with the order. An expired quote needs a new confirmation.
  - id: swings
    ask: A zone jumps to 2.5x, riders leave, it drops to 1x, and they all come back. Across the street, it's 1x the whole time. How do you keep prices steadier?
    predict: [{measure: words}]
    strong: Count distinct riders and drivers over a sliding window, blend each zone with its neighbors, and limit how far a multiplier moves in one step. The price then reacts a little later.
  - id: suggested
    levels: [senior, staff]
    ask: Now we want to suggest a price for each of the next 365 nights to a million hosts of vacation homes. What do you keep from this design, and what changes?
    predict: [{measure: words}]
    strong: Still compute ahead and serve stored prices, but in a daily batch, with extra runs where demand changes. A suggestion is stored apart from the host's price, respects their limits, and never changes an existing booking.

answers:
  api:
    - POST /quotes with a pickup and a destination returns a price, an expiration time and a signed token
    - POST /orders with that token; 410 if it has expired
    - POST /events with a rider or driver, a position and a time; 202
  data:
    - multipliers, zone → value, the time of its counts, and the model's version; in memory, with a log of every value
    - orders (id, quote, rider, price, multiplier), unique (quote)
  tradeOffs:
    - Prices trail demand by some seconds, so that no quote waits for the model.
    - Honoring a quote for two minutes undercharges while prices rise.
    - Smoothing makes prices steadier, but slower to react.
