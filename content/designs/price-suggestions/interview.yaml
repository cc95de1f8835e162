title: Design price suggestions for hosts
aliases: [Airbnb Smart Pricing, Dynamic pricing]
problem: Hosts rent out places to stay, and many don't know what to charge. We suggest a price for each of their next 365 nights.
opening: Let's design price suggestions for our hosts. What do you want to ask first?
minutes: 45

# views is per day, peak is times the average, and region is listings to reprice at once.
scale:
  junior:
    values: {views: 8000000, listings: 1200000, peak: 4, region: 20000, budget: 11000}
  senior:
    values: {views: 40000000, listings: 6000000, peak: 4, region: 30000, budget: 11500}
  staff:
    values: {views: 80000000, listings: 12000000, peak: 4, region: 60000, budget: 13000}
varies: [views, listings]
parts: [{kind: model, takes: 5}, {kind: worker, takes: 20}, {kind: memory, hits: 0.2}]

given: [listings, booking history, market features]
requests:
  - id: view
    rate: reads
    readsFrom: [change, refresh]
    needs:
      - says: A view reads saved suggestions
        path: [service, cache or database or storage]
        missing: Hosts can't see their suggestions.
        hint: For every view, a service has to wait for a database, a cache or storage.
  - id: change
    rate: changes
    writes: true
    needs:
      - says: A changed listing is priced again
        path: [service, model]
        timing: later
        missing: Bookings and new settings never change a suggestion.
        hint: For every change, a service or a worker has to call a model server.
      - says: Its new suggestions are saved where views read them
        path: [service, cache or database or storage]
        timing: later
        readBy: view
        missing: Hosts never see the new suggestions.
        hint: Whatever prices a listing has to save the result in the store that views read.
  - id: refresh
    rate: refreshes
    writes: true
    needs:
      - says: The nightly run prices every listing
        path: [service, model]
        timing: later
        missing: Suggestions for quiet listings get old.
        hint: The nightly run sends one request per listing. A service or a worker has to call a model server for each.
      - says: The nightly run's suggestions are saved where views read them
        path: [service, cache or database or storage]
        timing: later
        readBy: view
        missing: Hosts never see the nightly run's suggestions.
        hint: The nightly run has to save its results in the store that views read.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we train the model?
      - Do guests see the suggestions?
      - Do we explain the prices?
    answer: Suggest a price and a reason for each of the next 365 nights. Another team trains the model. Guests only see the calendar's prices, so skip search and booking.
    confirmed: A price and a reason for 365 nights; no training or booking
    shows: {drawn: [WebSocket gateway, search index]}
  - id: views
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many listings are there?
      - How often do hosts look at suggestions?
    answer: We have {listings} listings. Hosts and their tools load suggestions {views} times a day.
    confirmed: "{listings} listings; {views} views a day"
  - id: writes
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - How read-heavy is it?
      - How often do suggestions change?
      - How often do we recompute?
      - Is there a nightly batch?
      - How long can the batch take?
    answer: There's one change, such as a booking or a new setting, for every 20 views. We also refresh every listing once a day, in a 6-hour run that overlaps the peak.
    confirmed: 1 change per 20 views; every listing refreshed daily, within 6 hours
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Views and changes peak at 4 times the average. The nightly run is steady.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we store?
      - What's the retention period?
      - How big is a suggestion?
      - How far ahead do we price?
    answer: One night's price and its reasons take 8 bytes, and each listing has 365.
    confirmed: 8 bytes per night, for 365 nights
    shows: {estimate: storage}
  - id: control
    asks:
      - Do hosts have to accept a suggestion?
      - Do we set prices automatically?
      - Can hosts set a minimum or maximum?
      - Can a host override a price?
    answer: A third of hosts let us apply suggestions automatically. We must never go outside their minimum and maximum, or overwrite a price that they set by hand.
    confirmed: Some hosts apply prices automatically; their limits and overrides always win
  - id: signals
    asks:
      - Which signals do we have?
      - What does the model predict?
      - What are we optimizing?
      - What data can we use?
      - How do we measure success?
    answer: The model predicts how likely a night is to be booked at each price, from the season, weekday, lead time, similar places and local searches. We want hosts to earn more.
    confirmed: The model predicts bookings by price; the goal is hosts' earnings
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How fresh do suggestions have to be?
      - Does it have to be real time?
    answer: 99% of requests should take under 200 ms. After a listing changes, its suggestions should follow within 10 seconds.
    confirmed: p99 under 200 ms; repriced within 10 seconds of a change
    shows: {objective: latency}
  - id: model
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - How fast is the model?
      - What if the model is down?
      - Can we show old suggestions?
    answer: The model prices a listing's whole year in 5 ms. It sometimes hangs during a release, and repricing may then take 30 seconds. Old suggestions are fine, but at most 1 request in 1,000 may fail.
    confirmed: Under 0.1% of requests fail, even while the model hangs
    shows: {dive: model-hangs}
  - id: events
    asks:
      - What about festivals or big events?
      - Are there sudden bursts?
      - Can demand change suddenly?
      - Is the load skewed?
    answer: When somebody announces a big event, we refresh up to {region} nearby listings at once. That may take minutes, but mustn't delay other hosts' changes.
    confirmed: Up to {region} refreshes at once, which can take minutes
    shows: {dive: festival}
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
  - {id: reads, label: Views at peak, formula: views / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 370, senior: 1852, staff: 3704}}
  - {id: changes, label: Changes at peak, formula: reads / 20, unit: /s, accept: [0.5, 2], expected: {junior: 18.5, senior: 92.6, staff: 185}}
  - {id: refreshes, label: Listings priced by the nightly run, formula: listings / 21600, unit: /s, accept: [0.5, 2], expected: {junior: 55.6, senior: 278, staff: 556}}
  - id: requests
    label: Requests at peak
    formula: reads + changes + refreshes
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 444, senior: 2222, staff: 4444}
    load: true
    slips:
      - {id: average, formula: (reads + changes) / peak + refreshes, say: "That's the average. What about the busiest hour?"}
  - {id: storage, label: One year of suggestions for every listing, formula: listings * 365 * 8 B, unit: GB, accept: [0.3, 3], expected: {junior: 3.5, senior: 17.5, staff: 35.0}}
counted: [requests, refreshes, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: changes, percentile: 99, under: 10s}
  cost: {under: budget, per: month}

flawed: [model-hangs, festival]

deepDives:
  - id: model-hangs
    when: the model hung
    ask: During a release, every model server stops answering for 6 seconds. What do hosts see?
    predict: [{measure: errors, ask: "What share of all requests fails?", unit: "%", within: 5 points}, {measure: freshness, ask: "How late are the slowest changes repriced?", unit: s, within: 2x}]
    event: {component: model, set: {servers: 0}, lasts: 6s, done: 30s}
    missed: "{result} Does a view need the model at all?"
    strong: Price listings in the background, and save the results. Views read the last good suggestions, and repricing waits in a queue until the model is back.
  - id: festival
    when: a whole region was repriced
    ask: Somebody announces a festival, and {region} listings need a refresh at once. A host in another country changes a setting right then. How long do they wait?
    predict: [{measure: freshness, ask: "How long until their suggestions follow?", unit: s, within: 2x}]
    event: {component: nightly, add: region, of: refresh, bulk: true}
    missed: "{result} Do single changes have workers of their own?"
    strong: Keep single changes apart from bulk work, with their own queue and workers. In the bulk queue, the festival's listings go ahead of the routine refresh.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest result. Ten times the listings also means ten times the nightly work, in the same six hours.
  - id: bad-model
    ask: A broken input makes tonight's run suggest a tenth of the usual prices in one country. Nothing throws an error. What stops it, and how do you undo it?
    predict: [{measure: words}]
    strong: Compare each market's new prices with the previous ones before publishing, and enforce hosts' limits outside the model. Keep the previous version, and have a switch that stops automatic prices and restores it.
  - id: override
    ask: A host raises their minimum while a worker is pricing their listing with the old one. The worker finishes last. Which price ends up in the calendar?
    predict: [{measure: words}]
    strong: The write to the calendar checks the host's current limits and overrides in the same transaction. Results carry the version of their inputs, so an older one can't replace a newer one.
  - id: experiment
    levels: [senior, staff]
    ask: You give a new algorithm to half of the listings in each city, and they earn more than the other half. Do you launch it?
    predict: [{measure: words}]
    strong: Not on that evidence. Listings compete for the same guests, so one half may have taken bookings from the other. Randomize whole markets, and compare earnings per available night for everybody in them.

answers:
  api:
    - GET /listings/ID/suggestions?from=DATE&to=DATE returns each night's price and reasons, and when they were computed
    - PUT /listings/ID/pricing sets a minimum, a maximum, and whether to apply suggestions automatically
  data:
    - suggestions (listing, first_night, prices, reasons, model, inputs_version), one row per listing
    - settings (listing, minimum, maximum, automatic, version), and a log of the prices that we applied
  tradeOffs:
    - Saved suggestions can be a day old, but don't depend on the model being up.
    - Limits on sudden changes catch bad runs, and can delay a real jump in demand.
    - Testing by market avoids interference, and takes much longer to give an answer.
