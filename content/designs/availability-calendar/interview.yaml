title: Design an availability calendar
aliases: [Airbnb calendar, Calendar sync]
problem: For every place to stay and every night of the next two years, we store the price and whether the night is available, blocked or booked. Hosts, guests and other sites all change it.
opening: Let's design the calendar behind our listings. What would you like to know?
minutes: 45

# views is per day, peak is times the average, and resync is imports at once.
scale:
  junior:
    values: {views: 20000000, places: 2000000, peak: 3, resync: 30000, budget: 6000}
  senior:
    values: {views: 100000000, places: 10000000, peak: 3, resync: 50000, budget: 7000}
  staff:
    values: {views: 300000000, places: 20000000, peak: 3, resync: 100000, budget: 12000}
varies: [views, places]
parts: [{kind: index, takes: 2}, {kind: memory, hits: 0.2}]

given: [listings, users]
requests:
  - id: view
    rate: reads
    readsFrom: [edit, import]
    needs:
      - says: A view reads the place's calendar
        path: [service, database]
        missing: Nobody can see a calendar.
        hint: For every view, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: edit
    rate: edits
    writes: true
    needs:
      - says: An edit or a booking waits until the database has accepted it
        path: [service, database]
        missing: Your design confirms a change before it has checked for conflicts.
        hint: For every edit, a service has to wait for a database. A queue alone can't promise the nights.
      - says: An edit reaches the search index
        path: [service, index]
        timing: later
        missing: Search keeps showing nights that are taken.
        hint: A service or a worker has to send every edit to a search index.
  - id: import
    rate: imports
    writes: true
    needs:
      - says: Another site's calendar is saved, now or later
        path: [service, database]
        timing: later
        missing: Nights that other sites sold stay available.
        hint: Changed feeds arrive as requests. A service or a worker has to write each one to a database.
      - says: An import reaches the search index
        path: [service, index]
        timing: later
        missing: Search never hears about nights that other sites sold.
        hint: Imports change calendars, so they have to reach the search index, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we handle payments?
      - Do we build search?
      - Can a place have several rooms?
    answer: Show a calendar, let hosts set prices and block nights, and let checkout book them. Each place is one unit. Keep the search index up to date, but skip search itself and payments.
    confirmed: View, edit and book a calendar; feed the search index
    shows: {drawn: [WebSocket gateway, model server]}
  - id: views
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many places are there?
      - How many calendar views do we get?
    answer: We have {places} places, and {views} calendar views a day.
    confirmed: "{places} places; {views} views a day"
  - id: writes
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How often do calendars change?
      - How many bookings are there?
      - What's the write volume?
    answer: For every 100 views, there are 5 edits, including bookings, and 1 import of a changed calendar from another site.
    confirmed: 5 edits and 1 import per 100 views
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Evenings bring 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How far ahead does the calendar go?
      - How big is a night?
      - How big is a row?
    answer: The calendar covers 730 nights. A row for one night would take 50 bytes, including its index.
    confirmed: 730 nights; 50 bytes per row
    shows: {estimate: storage}
  - id: rules
    asks:
      - Can hosts set recurring rules?
      - Can a host block every weekend?
      - Are there exceptions to rules?
      - Which time zone do we use?
      - Is the site global?
    answer: Hosts set rules such as “block every weekend”, with no end date, and override single nights. Places and guests are in every time zone.
    confirmed: Recurring rules with exceptions; every time zone
  - id: conflicts
    asks:
      - How consistent does it have to be?
      - Is a double booking ever acceptable?
      - Can several people edit one calendar?
      - Can a view be stale?
    answer: We must never book a night that our calendar has as blocked or booked. Co-hosts edit at the same time. A view may be a few seconds old.
    confirmed: Never book a taken night; views may be seconds old
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How fresh does search have to be?
      - How soon must a change show up?
    answer: 99% of requests should take under 200 ms. An edit should normally reach search within 5 seconds.
    confirmed: p99 under 200 ms; edits in search within 5 seconds
    shows: {objective: latency}
  - id: search
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - How reliable is the search index?
      - What if search is down?
      - Can search lag behind?
    answer: The index sometimes stalls for 8 seconds, and may then be 30 seconds behind. At most 1 request in 1,000 may fail, even then.
    confirmed: Under 0.1% of requests fail, even while search stalls
    shows: {dive: search-stalls}
  - id: feeds
    asks:
      - Do hosts list on other sites?
      - How do we sync with other sites?
      - Do we import iCal feeds?
      - Are there sudden bursts?
      - Are there bulk updates?
    answer: Our fetchers download other sites' calendars every hour, and send you the whole feed if it changed. After a site's outage, {resync} arrive at once. Those can take minutes.
    confirmed: Hourly feeds; up to {resync} imports at once, which can wait
    shows: {dive: resync}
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
  - {id: reads, label: Views at peak, formula: views / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 694, senior: 3472, staff: 10417}}
  - {id: edits, label: Edits at peak, formula: reads / 20, unit: /s, accept: [0.5, 2], expected: {junior: 34.7, senior: 174, staff: 521}}
  - {id: imports, label: Imports at peak, formula: reads / 100, unit: /s, accept: [0.5, 2], expected: {junior: 6.94, senior: 34.7, staff: 104}}
  - id: requests
    label: Requests at peak
    formula: reads + edits + imports
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 736, senior: 3681, staff: 11042}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the evening?"}
  - {id: storage, label: Storage with a row for every night, formula: places * 730 * 50 B, unit: GB, accept: [0.3, 3], expected: {junior: 73.0, senior: 365, staff: 730}}
counted: [requests, edits, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: changes, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [search-stalls, resync]

deepDives:
  - id: search-stalls
    when: the search index stalled
    ask: The search index stops answering for 8 seconds, and then recovers. What happens to the edits and bookings in that time?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How late do the slowest changes reach search?", unit: s, within: 2x}]
    event: {component: search, set: {servers: 0}, lasts: 8s, done: 30s}
    missed: "{result} Does an edit have to wait for the index?"
    strong: Commit each change together with an entry in a change log, and respond. Workers copy the calendar to search with its version, and retry until that succeeds.
  - id: resync
    when: another site's feeds all arrived at once
    ask: Another site is back after an outage, and {resync} changed feeds arrive at once. Unless workers take them off a queue, they hit your services within five seconds. What happens to hosts' edits?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How long does an edit take to reach search?", unit: s, within: 2x}]
    event: {component: importers, add: resync, of: import, bulk: true}
    missed: "{result} Do imports have workers of their own?"
    strong: Queue imports for their own workers, at a pace that the database can take. Keep only the newest feed for each place and site, and write only what changed.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. If it's the database, shard by place, because no change spans two places.
  - id: weekends
    ask: A host blocks every weekend, and then opens one Saturday. What do you write, and what happens tomorrow, when the calendar grows by a night?
    predict: [{measure: words}]
    strong: Store the rule and one exception, and expand them when reading. Or write a row for each night, keep the rule, and apply it to each new night before that goes on sale.
  - id: race
    ask: A host blocks a weekend just as a guest books it, on different servers. Why can't both succeed?
    predict: [{measure: words}]
    strong: Both transactions first lock the place's row, or compare its version, and then check the nights. The second one sees the first one's change, and gets a conflict.
  - id: sources
    levels: [senior, staff]
    ask: Another site's feed adds a night that we've already booked. It also drops a night that it had sold, which the host has blocked here as well. What do you do with each?
    predict: [{measure: words}]
    strong: Keep blocks by source, and let a feed replace only its own. The host's block stays. The overlap with our booking already happened, so record it and alert the host. Hourly feeds can't prevent it.

answers:
  api:
    - GET /places/ID/calendar?from=DATE&to=DATE returns each night's price and state, and a version
    - PATCH /places/ID/calendar with If-Match changes prices, blocks and rules
    - PUT /places/ID/bookings/BOOKING takes a range of nights, or returns 409
  data:
    - calendars (place, time_zone, version), which every write locks first
    - bookings and blocks as ranges of local dates, with a source for each block; rules stay rules
    - prices (place, month, amounts), and a log of changed places for search
  tradeOffs:
    - Rules and ranges keep writes small, and every read has to expand them.
    - One lock per place makes its writers take turns, which is fine at a few writes a day.
    - Search is seconds behind, and other sites up to an hour, so only our database decides a booking.
