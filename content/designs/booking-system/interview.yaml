title: Design a booking system
aliases: [Ticketmaster, ticket booking]
problem: Guests look at a place's calendar, pick their nights, and pay. Two guests must never get the same place for the same night.
opening: Let's design the calendar and booking for a site that rents out places to stay. What do you need to know?
minutes: 45

# Calendar views per day, peak (times the average), and price changes in one upload.
scale:
  junior:
    values: {views: 20000000, places: 1000000, peak: 3, upload: 50000, budget: 10000}
  senior:
    values: {views: 200000000, places: 10000000, peak: 3, upload: 100000, budget: 14000}
  staff:
    values: {views: 600000000, places: 20000000, peak: 3, upload: 200000, budget: 28000}
varies: [views]
parts: [{kind: database, takes: 10}, {kind: memory, hits: 0.2}, {kind: external, takes: 250, effect: charges a card}]

given: [listings, users]
requests:
  - id: calendar
    rate: reads
    readsFrom: [book]
    needs:
      - says: A calendar view reads which nights are free
        path: [service, database]
        missing: Guests can't see a calendar.
        hint: For every calendar view, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: book
    rate: bookings
    writes: true
    needs:
      - says: A booking waits until the database has reserved its nights
        path: [service, database]
        missing: Your design accepts a booking before it has reserved the nights.
        hint: For every booking, a service has to wait for a database. A cache or a queue alone can't promise the nights.
      - says: A booking reaches the payment provider
        path: [service, external]
        timing: later
        missing: Guests never pay.
        hint: A service or a worker has to call the payment provider. Draw it as an external service.
  - id: price
    rate: changes
    writes: true
    needs:
      - says: A price change is saved, now or later
        path: [service, database]
        timing: later
        missing: Price changes never reach the calendar.
        hint: A service or a worker has to write every price change to a database.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Do we need search?
      - Do we handle reviews or messages?
      - Can guests cancel?
      - What can guests and hosts do?
    answer: Guests view a calendar and book a range of nights. Hosts change prices, and occasionally block nights. Each place takes one booking per night. Skip search, reviews, messages and cancellations.
    confirmed: View a calendar, book nights, and change prices
    shows: {drawn: [search index, WebSocket gateway]}
  - id: views
    essential: true
    asks:
      - How many calendar views do we get per day?
      - What scale should I plan for?
      - How much traffic do we get?
      - How many requests per second?
      - How many users do we have?
    answer: "Guests open {views} calendars a day."
    confirmed: "{views} calendar views a day"
  - id: mix
    essential: true
    asks:
      - How many bookings do we get?
      - What's the ratio of reads to writes?
      - How often do prices change?
      - How many views lead to a booking?
      - What's the write volume?
    answer: For every 200 calendar views, we get one booking and 10 price changes.
    confirmed: 1 booking and 10 price changes per 200 views
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - Is traffic seasonal?
    answer: Sunday evenings are the busiest, at 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How many places are there?
      - How many listings do we have?
      - How far ahead can guests book?
      - How much data do we store per night?
      - How big is a calendar?
    answer: "We have {places} places, each with a calendar of 730 nights. A night's price and state take about 100 bytes."
    confirmed: "{places} places, 730 nights each, 100 bytes per night"
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - How quickly should a calendar load?
      - What are the non-functional requirements?
    answer: Respond to 99% of all requests within 200 ms. On a normal day, background work should finish within 5 seconds.
    confirmed: 99% of responses in 200 ms, and background work in 5 seconds
    shows: {objective: latency}
  - id: uptime
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - What if the cache goes down?
      - Can we turn calendars off during an outage?
      - Which failures do we have to survive?
      - Can we shed load?
    answer: At most 1 request in 1,000 may fail, even if we lose a whole cache at the peak. Nobody books without seeing a calendar, so we can't turn those off.
    confirmed: Under 0.1% of requests fail, even without the cache
    shows: {dive: dead-cache}
  - id: consistency
    asks:
      - Can the calendar be stale?
      - How important is consistency?
      - Is overbooking ever acceptable?
      - Is eventual consistency OK?
      - Does the guest need to know right away whether they got the nights?
    answer: A calendar may be a minute behind. A booking has to be exact. The response has to say whether the guest got the nights, and we never overbook.
    confirmed: Calendars may be a minute old; bookings are decided at once
  - id: upload
    asks:
      - Do hosts update many places at once?
      - Are there large property managers?
      - Are there bulk updates?
      - Are there sudden bursts of writes?
      - How soon does a new price have to show?
      - Do hosts use pricing tools?
    answer: "Pricing tools send up to {upload} changes at once, and they don't retry. We have to accept them all, but may take minutes to apply them."
    confirmed: "Up to {upload} price changes at once, which can wait"
    shows: {dive: price-upload}
  - id: paying
    asks:
      - How long does a payment take?
      - How long do we hold the nights?
      - Does the host have to approve a booking?
      - When do we charge the guest?
      - Who handles payments?
    answer: An outside provider usually authorizes a card in 250 ms, but a check by the guest's bank can take minutes. Hold the nights for 10 minutes. Some hosts approve each booking, and get 24 hours for that.
    confirmed: Hold nights for 10 minutes to pay, or 24 hours for the host
  - id: elsewhere
    asks:
      - Are places listed on other sites, too?
      - Do we sync with external calendars?
      - Do we import iCal feeds?
      - Can a night be sold somewhere else?
      - Are we the only sales channel?
    answer: Some hosts also list on other sites, which send us their bookings once an hour.
    confirmed: Other sites report their bookings hourly
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: reads, label: Calendar views at peak, formula: views / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 694, senior: 6944, staff: 20833}}
  - {id: bookings, label: Bookings at peak, formula: reads / 200, unit: /s, accept: [0.5, 2], expected: {junior: 3.47, senior: 34.7, staff: 104}}
  - {id: changes, label: Price changes at peak, formula: reads / 20, unit: /s, accept: [0.5, 2], expected: {junior: 34.7, senior: 347, staff: 1042}}
  - id: requests
    label: Requests at peak
    formula: reads + bookings + changes
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 733, senior: 7326, staff: 21979}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
  - {id: storage, label: Storage for all calendars, formula: places * 730 * 100 B, unit: GB, accept: [0.3, 3], expected: {junior: 73, senior: 730, staff: 1460}}
counted: [requests, bookings, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: changes, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [dead-cache, price-upload]

deepDives:
  - id: dead-cache
    when: the calendar cache died
    ask: It's Sunday evening, and the calendar cache dies. What happens to calendars, and to bookings?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: cache, set: {hits: 0, errors: 1}}
    missed: "{result} How many database machines do all those views need?"
    strong: Calendars may be a minute old, so serve them from read replicas, and have enough for the whole peak. Only bookings and other writes go to the primary.
  - id: price-upload
    when: a pricing tool sent all its changes at once
    ask: A pricing tool sends {upload} price changes at once. Unless workers take them off a queue, they hit your services within five seconds. What happens to the guests?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: pricing, add: upload, of: price, bulk: true}
    missed: "{result} Which work can wait, and how fast can the database take it?"
    strong: Queue price changes for a few workers that do nothing else. Their number limits how fast the upload reaches the database, so bookings always find room.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by its share of the requests, and take the lowest result. If it's the database, shard by place, because no booking spans two places.
  - id: same-night
    ask: One guest books June 3 to 6, and another June 5 to 8. Both requests arrive at the same moment, on different servers. Why does only one succeed?
    predict: [{measure: words}]
    strong: Each booking inserts a row per night in one transaction, under a unique constraint on place and night. The second insert of June 5 fails, and its whole transaction rolls back.
  - id: late-payment
    ask: A guest's hold expires, and somebody else books the nights. A second later, the first guest's payment goes through. What happens?
    predict: [{measure: words}]
    strong: Confirming and expiring are both conditional updates from “held”, so only one of them wins. The late confirmation changes nothing, and we void the card's authorization.
  - id: other-site
    levels: [senior, staff]
    ask: Another site's hourly update says that it sold a night that we've sold, too. What do you do, and could you have prevented it?
    predict: [{measure: words}]
    strong: No constraint of ours covers their database. Record the conflict, tell the host at once, and find one of the guests another place. Checking their calendar before we confirm makes it rarer, but only a single owner of the calendar prevents it.

answers:
  api:
    - GET /places/ID/calendar?from=&to= returns each night's price, and whether it's free
    - POST /bookings with an idempotency key, a place, dates and a quote; returns a hold and its deadline, or 409
  data:
    - taken_nights (place, night, booking), primary key (place, night); a night is a local date
    - bookings (id, guest, key, place, check_in, check_out, total, status, expires_at)
    - prices (place, night, amount, version)
  tradeOffs:
    - A calendar can show a night that's just been taken, so a guest sometimes has to pick again.
    - A hold keeps other guests out, even if its guest never pays.
    - A large upload takes minutes to show, so that bookings never wait for it.
