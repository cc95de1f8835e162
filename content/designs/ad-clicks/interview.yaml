title: Design an ad click aggregator
aliases: [Google Ads, Facebook Ads]
problem: People click ads, and we send them on to the advertiser. Advertisers see their clicks by the minute, and pay for each one.
opening: Let's design the system that counts our ad clicks. What would you like to know?
minutes: 45

# clicks is per day, peak is times the average, and crowd is the extra clicks in a spike.
scale:
  junior:
    values: {clicks: 10000000, peak: 10, crowd: 12000, budget: 12000}
  senior:
    values: {clicks: 100000000, peak: 10, crowd: 120000, budget: 17000}
  staff:
    values: {clicks: 1000000000, peak: 10, crowd: 1200000, budget: 120000}
varies: [clicks, crowd]
parts: [{kind: service, takes: 1}, {kind: worker, takes: 1}, {kind: cache, takes: 0.05}, {kind: index, takes: 5}]

given: [ads and their links, advertisers]
requests:
  - id: report
    rate: reports
    readsFrom: [click]
    needs:
      - says: An advertiser reads the counts
        path: [service, database or index]
        missing: Advertisers can't see their clicks.
        hint: For every report, a service has to wait for a database or an index, or for a cache that calls one on a miss. Draw an OLAP store as a database.
  - id: click
    rate: clicking
    writes: true
    needs:
      - says: Every click is recorded
        path: [service, queue or database or index or storage]
        timing: stored
        missing: Your design doesn't record clicks.
        hint: A service has to append every click to a log, or save it in a database or storage.
      - says: Clicks show up in the reports
        path: [service, database or index]
        timing: later
        readBy: report
        share: 0.001
        missing: Clicks never reach the reports.
        hint: Draw arrows the way a click travels, up to the store that reports read. If workers add up clicks first, give their arrow a share, such as 10%.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we choose which ads to show?
      - Do we need fraud detection?
      - What can advertisers query?
      - What granularity do advertisers need?
      - Do we track impressions, too?
    answer: Record a click, redirect the browser, and report clicks by ad and minute. Another team picks the ads, and can put whatever you need in their links. Skip conversions and bot detection.
    confirmed: Record, redirect, and report by ad and minute
    shows: {drawn: [WebSocket gateway, model server]}
  - id: clicks
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many clicks do we get per day?
      - How many clicks per second?
      - How many ads are there?
    answer: We get {clicks} clicks a day, on up to 10 million active ads.
    confirmed: "{clicks} clicks a day; 10 million ads"
  - id: reports
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - What's the read volume?
      - How often do advertisers query their metrics?
      - How many reports do we serve?
    answer: Advertisers load one report for every 50 clicks.
    confirmed: 1 report per 50 clicks
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: The busiest hour of a big shopping day brings 10 times the average.
    confirmed: Peak is 10 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a click event?
      - How long do we keep the data?
      - What's the retention period?
      - Do we keep raw clicks?
      - How far back can advertisers look?
    answer: A click is 200 bytes. Keep raw clicks for two years, in case somebody disputes a bill.
    confirmed: 200 bytes per click; keep them for 2 years
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How fresh do the reports have to be?
      - Does it have to be real time?
      - How fast is the redirect?
      - How quickly should a click show up in the dashboard?
      - Is eventual consistency OK?
    answer: 99% of redirects and reports should take under 200 ms. A click should be in the reports within 30 seconds.
    confirmed: p99 under 200 ms; counted within 30 seconds
    shows: {objective: latency}
  - id: spikes
    asks:
      - Can an ad go viral?
      - Are there sudden spikes?
      - Are there hot keys?
      - Are some ads much more popular than others?
    answer: A big launch can add {crowd} clicks in 5 seconds, on top of the peak. Most of them are on one ad.
    confirmed: A spike adds {crowd} clicks in 5 seconds
    shows: {dive: spike}
  - id: failures
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What error rate is acceptable?
      - What if the cache goes down?
      - Which failures do we have to survive?
    answer: At most 1 request in 1,000 may fail, even if we lose every cache. People still have to reach the advertiser.
    confirmed: Under 0.1% of requests fail, even without caches
    shows: {dive: dead-cache}
  - id: accuracy
    asks:
      - Do the counts have to be exact?
      - Can we lose clicks?
      - What if somebody clicks twice?
      - Can we get duplicates?
      - Do we need exactly-once processing?
      - Do we need to dedupe clicks?
      - Is the data used for billing?
    answer: Bills have to be exact. Each showing of an ad, called an impression, counts once at most, and only within an hour. Never lose a click that we redirected. Live reports may be corrected later.
    confirmed: Bill at most one click per impression, and lose none
  - id: late
    asks:
      - Can clicks arrive late?
      - Do events arrive in order?
      - Do we count by event time?
      - When do bills go out?
    answer: A click belongs to the minute when it reached our servers, even if it's processed hours later. We bill for each day two days after it ends.
    confirmed: Count by the time of the click; bill after 2 days
  - id: batching
    asks:
      - Can we aggregate before writing?
      - Can we batch writes?
      - How much does pre-aggregation save?
    answer: Adding up clicks for a few seconds leaves about one write for every 10 clicks. Draw that as a share of 10% on the arrow. An archive file holds at least 1,000 clicks.
    confirmed: Aggregating leaves 1 write per 10 clicks
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Disk space and bandwidth are paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: clicking, label: Clicks at peak, formula: clicks / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 1157, senior: 11574, staff: 115741}}
  - {id: reports, label: Reports at peak, formula: clicking / 50, unit: /s, accept: [0.5, 2], expected: {junior: 23.1, senior: 231, staff: 2315}}
  - id: requests
    label: Requests at peak
    formula: clicking + reports
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 1181, senior: 11806, staff: 118056}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about a big shopping day?"}
  - {id: storage, label: Raw clicks for 2 years, formula: clicks * 200 B * 730, unit: TB, accept: [0.3, 3], expected: {junior: 1.46, senior: 14.6, staff: 146}}
counted: [requests, reports, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: clicks, percentile: 99, under: 30s}
  cost: {under: budget, per: month}

flawed: [spike, dead-cache]

deepDives:
  - id: spike
    when: a launch tripled the clicks
    ask: A launch adds {crowd} clicks in 5 seconds, on top of the peak. We keep measuring for another 30 seconds. What happens to the people who click?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: aggregators, add: crowd, of: click, lasts: 5s, done: 30s}
    missed: "{result} Which parts does a redirect have to wait for, and which can catch up later?"
    strong: Redirect as soon as the click is in a log. Size everything up to the log for the spike, and let the aggregators catch up afterward.
  - id: dead-cache
    when: the caches died
    ask: Your caches die, whether they hold ads or the clicks that you've already seen. What happens to a click?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: links, set: {hits: 0, errors: 1}}
    missed: "{result} What does a redirect need from the cache, and where else could it come from?"
    strong: Put the destination in the signed link, or size the ads database for every click. Make any duplicate check in a cache optional, and drop duplicates again behind the log.
  - id: growth
    ask: We get ten times as many clicks. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. Parts before the aggregation see every click, and those behind it see far fewer.
  - id: duplicates
    ask: Somebody double-clicks an ad. Tomorrow, they see it again, and click again. Meanwhile, a script makes up click requests. Which of these do you bill, and how do you tell them apart?
    predict: [{measure: words}]
    strong: Two clicks. Give each impression an ID, and sign it together with the ad and an expiry time. Reject bad signatures, and drop repeated IDs before grouping clicks into minutes.
  - id: hot-ad
    ask: One ad gets two thirds of all clicks. What does that do to your partitions?
    predict: [{measure: words}]
    strong: With the ad as the key, one partition and its consumer get all of those clicks. Partition by impression ID, or add a suffix derived from it to the ad's key. Then add up the partial counts.
  - id: reconcile
    levels: [senior, staff]
    ask: An advertiser says that yesterday's count is wrong. Some clicks were processed hours late, and we also deployed that day. How do you get the right number?
    predict: [{measure: words}]
    strong: Recount the day from the raw clicks, by event time and without duplicates. Overwrite the live counts, alert on the difference, and bill only from the recount.

answers:
  api:
    - GET /click?token=SIGNED_IMPRESSION records the click, and returns a 302 to the advertiser
    - GET /ads/ID/clicks?from=&to=&step=minute returns counts, and says which ones are final
  data:
    - clicks (impression_id, ad_id, clicked_at), in a log and then in files by hour
    - counts (advertiser, ad, minute, clicks), with rollups by day
  tradeOffs:
    - A redirect waits for the log, so that we never lose a click.
    - Live counts are provisional, and a second job has to recount them for the bill.
    - Partitioning by impression spreads a hot ad, but needs a second stage to add up.
