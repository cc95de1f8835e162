title: Design search for places to stay
problem: Guests pick an area on the map, their dates and the size of their party. We show places that are free for the whole stay, best ones first.
opening: Let's design the search for a vacation rental site. What do you need to know?
minutes: 45

# Per day, except peak (times the average), listings, and batch (calendars at once).
scale:
  junior:
    values: {searches: 8000000, edits: 400000, imports: 800000, peak: 3, listings: 8000000, batch: 50000, budget: 7000}
  senior:
    values: {searches: 40000000, edits: 2000000, imports: 4000000, peak: 3, listings: 8000000, batch: 100000, budget: 9000}
  staff:
    values: {searches: 200000000, edits: 10000000, imports: 20000000, peak: 3, listings: 8000000, batch: 400000, budget: 24000}
varies: [searches, edits, imports]
parts: [{kind: cache, hits: 0.5}, {kind: memory, hits: 0.2}, {kind: worker, takes: 40}]

given: [users, photos and reviews]
requests:
  - id: search
    rate: searching
    readsFrom: [book, edit, import]
    needs:
      - says: A search queries an index of places
        path: [service, index]
        missing: Guests can't search an area.
        hint: For every search, a service has to wait for a search index, or for a cache that calls one on a miss. Draw a geospatial database as an index, too.
  - id: book
    rate: booking
    writes: true
    needs:
      - says: A booking reserves its nights in the calendar database
        path: [service, database]
        missing: Nothing checks that the nights are still free.
        hint: For every booking, a service has to wait for the database that holds the calendars.
      - says: A booking updates what search knows
        path: [service, index or cache or memory]
        timing: later
        readBy: search
        missing: Booked places stay in the results.
        hint: A service or a worker has to pass every booking to the index, or to a cache of availability that searches read.
  - id: edit
    rate: editing
    writes: true
    needs:
      - says: A host's edit is stored
        path: [service, database]
        timing: stored
        missing: Your design loses calendar edits.
        hint: A service has to save every edit in a database, or put it in a queue that leads to one.
      - says: An edit updates what search knows
        path: [service, index or cache or memory]
        timing: later
        readBy: search
        missing: Edits never show up in search.
        hint: A service or a worker has to pass every edit to the index, or to a cache of availability that searches read.
  - id: import
    rate: importing
    writes: true
    needs:
      - says: An imported calendar is stored
        path: [service, database]
        timing: stored
        missing: Your design loses imported calendars.
        hint: A service has to save every import in a database, or put it in a queue that leads to one.
      - says: An import updates what search knows
        path: [service, index or cache or memory]
        timing: later
        readBy: search
        missing: Imported calendars never show up in search.
        hint: A service or a worker has to pass every import to the index, or to a cache of availability that searches read.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What can guests filter by?
      - Do we handle payments?
      - Do we need reviews or messaging?
      - Is booking part of this?
      - What's in scope?
    answer: Search by area, dates and party size, and keep it up to date as calendars change. A booking only has to reserve its nights. Skip payments, reviews and messages.
    confirmed: Search by area, dates and guests; keep it up to date
    shows: {drawn: [payment service, payments, review service, reviews, WebSocket gateway]}
  - id: searches
    essential: true
    asks:
      - How many searches do we get per day?
      - What scale should I plan for?
      - How much traffic do we get?
      - How many queries per second?
      - How many guests use the site?
      - What's the read volume?
    answer: "{searches} searches a day. Moving the map counts as a new search."
    confirmed: "{searches} searches a day"
  - id: changes
    essential: true
    asks:
      - How often does availability change?
      - How many bookings are there?
      - How often do hosts edit their calendars?
      - What's the write volume?
      - What's the ratio of reads to writes?
      - How many updates do we get?
    answer: "One search in 200 ends in a booking. Each day, hosts make {edits} edits, and their software sends us {imports} calendars to import."
    confirmed: "1 booking per 200 searches; {edits} edits and {imports} imports a day"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Is there a busy season?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Sunday evenings in January are the busiest, at 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: listings
    asks:
      - How many listings are there?
      - How many places do we have?
      - How far ahead can guests book?
      - How long is a calendar?
      - How much data do we search?
    answer: "We have {listings} listings. Guests can book up to 365 nights ahead."
    confirmed: "{listings} listings, 365 nights each"
    shows: {estimate: calendars}
  - id: latency
    asks:
      - How fast does a search have to be?
      - What's our latency target?
      - What p99 do we need?
      - How long will a guest wait for results?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 400 ms.
    confirmed: 99% of requests take under 400 ms
    shows: {objective: latency}
  - id: stale
    asks:
      - Can search results be stale?
      - How soon must a booked place disappear?
      - How fresh does the index have to be?
      - Is eventual consistency OK for search?
      - How quickly do a host's edits show up?
      - Can we show a place that was just booked?
    answer: Bookings and hosts' edits must reach search within 10 seconds, whatever else is going on. Until then, it's fine to show a place that's gone.
    confirmed: Bookings and edits reach search within 10 seconds
    shows: {dive: calendar-import}
  - id: batches
    asks:
      - Do updates come in bursts?
      - Are there very large hosts?
      - Do we sync calendars from other sites?
      - Are there bulk imports?
      - How urgent are imports?
      - Do property managers upload in batches?
    answer: "After an outage, a vendor of calendar software resends {batch} calendars at once. Few have changed, so they can take an hour to show up in search."
    confirmed: "Up to {batch} imports at once; they can take an hour"
    shows: {dive: calendar-import}
  - id: repeats
    asks:
      - Do many guests run the same search?
      - Can we cache results?
      - What hit rate can we expect?
      - Are some destinations more popular?
      - Do we ever have to flush the cache?
    answer: If you round the map to cells, half of all searches repeat a recent one. When a city bans some listings, we have to drop every cached result at once, at any hour.
    confirmed: Half of searches repeat; cached results can be dropped at any time
    shows: {dive: flush}
  - id: failures
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - Can we turn searches away under load?
      - What if the cache goes down?
      - How reliable does it have to be?
    answer: At most 1 request in 1,000 may fail, even with an empty cache. An empty page counts as a failure.
    confirmed: Under 0.1% of requests fail, even with an empty cache
    shows: {dive: flush}
  - id: overlap
    asks:
      - Is double booking ever acceptable?
      - Can two guests get the same night?
      - Does booking need strong consistency?
      - What's the source of truth for availability?
      - Can we overbook?
    answer: Two guests must never get the same night. The calendar database decides.
    confirmed: No double bookings; the calendar database decides
  - id: ranking
    asks:
      - How do we rank places?
      - What does best mean?
      - Are results personalized?
      - What order are the results in?
      - How do we treat new hosts?
    answer: By how likely a guest is to book. The order isn't personal, and new listings need a chance to be seen.
    confirmed: Rank by chance of a booking; not personalized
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
  - {id: searching, label: Searches at peak, formula: searches / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 278, senior: 1389, staff: 6944}}
  - {id: booking, label: Bookings at peak, formula: searching / 200, unit: /s, accept: [0.5, 2], expected: {junior: 1.39, senior: 6.94, staff: 34.7}}
  - {id: editing, label: Edits at peak, formula: edits / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 13.9, senior: 69.4, staff: 347}}
  - {id: importing, label: Imports at peak, formula: imports / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 27.8, senior: 139, staff: 694}}
  - id: requests
    label: Requests at peak
    formula: searching + booking + editing + importing
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 321, senior: 1604, staff: 8021}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest evening?"}
  - {id: calendars, label: "All calendars, at one bit per night", formula: listings * 365 / 8 * 1 B, unit: MB, accept: [0.3, 3], expected: {junior: 365, senior: 365, staff: 365}}
counted: [requests, editing, calendars]

objectives:
  latency: {of: requests, percentile: 99, under: 400ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: changes, percentile: 99, under: 10s}
  cost: {under: budget, per: month}

flawed: [calendar-import, flush]

deepDives:
  - id: calendar-import
    when: a vendor resent its calendars
    ask: A vendor resends {batch} calendars at once. A moment later, a guest books a cabin. How long does that cabin stay in the results?
    predict: [{measure: freshness, ask: "How long does a booking take to reach search?", unit: s, within: 2x}]
    event: {component: importers, add: batch, of: import, bulk: true}
    missed: "{result} Which changes can wait? Give them workers of their own, and no more than the index can keep up with."
    strong: Imports get their own queue and a few workers, which limits how fast they write to the index. Bookings and edits take a separate path, so they never wait behind a batch.
  - id: flush
    when: every cached result was dropped
    ask: A city bans some listings, and we drop every cached result on the busiest evening. What do guests see?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: results, also: memory or cdn, set: {hits: 0}}
    missed: "{result} How many searches a second can the index handle by itself?"
    strong: Give the index enough replicas for every search, plus the updates. Areas and dates make too many combinations to warm up. Leaving the cache out is fine, too.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by its share of the requests, and take the lowest result. Remember that the index gets every calendar change, as well as every search that misses the cache.
  - id: nights
    ask: There are 30,000 places on the map, and most are taken on New Year's Eve. How do you find the best 20 that are free for five nights?
    predict: [{measure: words}]
    strong: Keep a bitmap of free nights next to each listing, and test it against a mask of the stay before ranking. Filtering the top results afterward leaves the page nearly empty.
  - id: just-booked
    ask: A guest clicks Reserve on a place that someone else booked two seconds ago. Search still shows it as free. What happens?
    predict: [{measure: words}]
    strong: Booking ignores the index. It reserves all the nights in one transaction on the calendar database, where a unique key on listing and night rejects the second guest. We then offer similar places.
  - id: paging
    levels: [senior, staff]
    ask: While a guest reads page one, three of its places get booked. What's on page two?
    predict: [{measure: words}]
    strong: With an offset, three places slide onto page one, and the guest never sees them. Continue after the last score and ID instead, with the same ranking version, or save the ranked IDs for that search.

answers:
  api:
    - GET /search?box=…&checkin=…&checkout=…&guests=2&cursor=… returns 20 places and the next cursor
    - PUT /listings/ID/calendar blocks or opens nights, and search follows within seconds
    - POST /bookings returns 409 if any of the nights is taken
  data:
    - nights (listing, date, booking or block), unique (listing, date); this is the source of truth
    - An index entry per listing, with its cell, capacity, score, a bitmap of free nights, and a version
  tradeOffs:
    - Search never touches the calendar database, so for a few seconds, it can show a place that's gone.
    - A large import takes minutes, so that bookings and searches don't notice it.
    - The index is sized for an empty cache, so the cache saves time but no machines.
