title: Design a top K of videos
aliases: [YouTube top K, Trending, Heavy hitters]
problem: Every view of a video goes into a stream. People want to see the most viewed videos of the last hour, day and month, and of all time.
opening: Let's design the lists of our most viewed videos. What do you want to ask first?
minutes: 45

# views is per day, peak is times the average, and videos is the whole catalog.
scale:
  junior:
    values: {views: 1000000000, peak: 3, videos: 200000000, budget: 6500}
  senior:
    values: {views: 20000000000, peak: 3, videos: 4000000000, budget: 30000}
  staff:
    values: {views: 70000000000, peak: 3, videos: 10000000000, budget: 95000}
varies: [views, videos]
parts:
  - {kind: balancer, takes: 0.02}
  - {kind: service, takes: 0.2}
  - {kind: queue, takes: 0.02}
  - {kind: worker, takes: 0.1}
  - {kind: cache, takes: 0.02, hits: 0.99}
  - {kind: memory, hits: 0.99}
  - {kind: cdn, hits: 0.99}
  - {kind: index, takes: 5}

given: [videos' titles and regions]
requests:
  - id: list
    rate: reads
    readsFrom: [view]
    needs:
      - says: People can load a list
        path: [cache or memory or database or index or storage or worker]
        missing: Nobody can load a list.
        hint: The list has to come from a cache, a store, or the workers that count.
  - id: view
    rate: viewing
    writes: true
    needs:
      - says: Every view in the stream is counted
        path: [queue, service or database or index]
        timing: later
        missing: Nothing counts the stream of views.
        hint: Draw the stream as a queue, with an arrow to the workers or the store that count every view.
      - says: The counts are saved
        path: [queue, cache or database or index or storage]
        timing: later
        share: 0.00001
        missing: The counts are never saved.
        hint: Counts or snapshots have to reach a cache, a database or storage. If workers add up views first, give their arrow a share, such as 5%.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - How large can K be?
      - Do we need lists by country or category?
      - Are the lists personalized?
      - Is it top 10 or top 1,000?
      - Is it global or per region?
      - Do we need to filter bot views?
    answer: Return up to 1,000 video IDs with their counts. Everybody sees the same lists. Skip playback, countries and fake views.
    confirmed: Global lists of up to 1,000 videos
    shows: {drawn: [WebSocket gateway, model server]}
  - id: windows
    asks:
      - Which time windows do we support?
      - Are the windows sliding or tumbling?
      - Can people query any time range?
    answer: The last hour moves forward every minute. The last day and the last 30 days may move every hour. There's also all time, but no custom ranges.
    confirmed: Last hour, day, 30 days, and all time
  - id: views
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many views do we get per day?
      - How many views per second?
      - How many videos are there?
    answer: We get {views} views a day, and have {videos} videos.
    confirmed: "{views} views a day; {videos} videos"
  - id: reads
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - What's the read volume?
      - How often are the lists requested?
      - How many queries do we get?
      - What's the read QPS?
    answer: Somebody loads a list once for every 20 views.
    confirmed: 1 list per 20 views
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
      - How big is a video ID?
      - How big is a view event?
      - How much data do we store?
      - How big is a counter?
    answer: A video's ID and its count take 8 bytes each. A view in the stream is 100 bytes.
    confirmed: 16 bytes per counter; 100 bytes per view
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How fresh do the lists have to be?
      - How soon must a view be counted?
      - Does it have to be real time?
      - How stale can the results be?
    answer: 99% of requests should take under 100 ms. A view should be counted within a minute.
    confirmed: p99 under 100 ms; counted within a minute
    shows: {objective: latency}
  - id: accuracy
    asks:
      - Do the counts have to be exact?
      - Is an approximation OK?
      - Can we sample?
      - Can we lose views?
      - Can we get duplicates?
      - Can I use a count-min sketch?
    answer: We publish these counts, so they have to be exact, even after a crash. Each view is in the stream once.
    confirmed: Exact counts, even after a crash
  - id: expiry
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What error rate is acceptable?
      - Can we cache the lists?
      - What if the cache expires?
      - Can we serve a stale list?
    answer: The lists are on the home page, so at most 1 request in 1,000 may fail, even when cached lists expire. You may serve the previous list until the next is ready.
    confirmed: Under 0.1% of requests fail, even when lists expire
    shows: {dive: expired}
  - id: restarts
    asks:
      - What if a worker crashes?
      - How quickly do we have to recover?
      - How much consumer lag is acceptable?
      - What happens during a deploy?
    answer: A restart stops all workers for 6 seconds. They have 18 seconds to catch up, and lists have to load the whole time.
    confirmed: Workers stop for 6 seconds, and must catch up in 18
    shows: {dive: restart}
  - id: skew
    asks:
      - Can a video go viral?
      - Are there hot keys?
      - Is the load skewed?
      - Can we batch writes?
      - Can we aggregate before writing?
    answer: One video can get a tenth of all views. Adding up views for half a minute leaves about one write for every 20 views. Draw that as a share of 5% on the arrow.
    confirmed: One video gets up to 10%; aggregating leaves 1 write per 20 views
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
  - {id: viewing, label: Views at peak, formula: views / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 34722, senior: 694444, staff: 2430556}}
  - {id: reads, label: List reads at peak, formula: viewing / 20, unit: /s, accept: [0.5, 2], expected: {junior: 1736, senior: 34722, staff: 121528}}
  - id: requests
    label: Requests at peak
    formula: viewing + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 36458, senior: 729167, staff: 2552083}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the evening?"}
  - {id: storage, label: One counter for every video, formula: videos * 16 B, unit: GB, accept: [0.3, 3], expected: {junior: 3.2, senior: 64, staff: 160}}
counted: [requests, reads, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 100ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: views, percentile: 99, under: 60s}
  cost: {under: budget, per: month}

flawed: [expired, restart]

deepDives:
  - id: expired
    when: the cached lists expired
    ask: The minute ends, and every cache that loads lists on a miss starts missing at once. A cache that only your workers fill keeps its lists. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: lists, also: memory or cdn, set: {hits: 0}}
    missed: "{result} There are only four lists. Who could prepare them before anybody asks?"
    strong: Compute the lists in the background, and overwrite them in the cache. Readers get the previous list until then, and never start a query over the counts.
  - id: restart
    when: the workers restarted
    ask: All your workers stop for 6 seconds to restore a checkpoint, at peak. They then have 18 seconds to catch up. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: freshness, ask: "How late are the slowest views counted?", unit: s, within: 2x}]
    event: {component: counters, set: {servers: 0}, lasts: 6s, done: 18s}
    missed: "{result} Do readers wait for the workers? How much spare capacity do the workers and their stores have?"
    strong: Keep serving the last lists, and resume from the checkpoint's offsets. Clearing 6 seconds of backlog in 18 takes a third more capacity than the peak, in the workers and in their stores.
  - id: growth
    ask: We get ten times as many views. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. More workers only help while the stream has partitions for them.
  - id: merge
    ask: The counts don't fit on one machine, and one video gets a tenth of all views. How do you split the work, and still get the exact top 1,000?
    predict: [{measure: words}]
    strong: Add up views locally, and send the sums to one owner per video. Each owner reports its top 1,000, and we merge those. Cutting lists before a video's partial counts are added up can lose the winner.
  - id: sliding
    ask: A video was huge 61 minutes ago, and nobody has watched it since. How does it leave the list for the last hour, and what takes its place?
    predict: [{measure: words}]
    strong: Keep counts by minute, and subtract the minute that leaves the window. Then select the top again from all videos in the window, because the replacement isn't in the old heap.
  - id: approximate
    levels: [senior, staff]
    ask: Suppose that we want lists for every city, too, and those may be approximate. How would you save memory, and what could be wrong in the result?
    predict: [{measure: words}]
    strong: Use a count-min sketch for each time bucket, with a heap of candidates, since a sketch stores no IDs. Collisions only raise counts, so videos near the cutoff can swap places.

answers:
  api:
    - GET /top?window=hour&k=100 returns video IDs, counts, and when they were computed
    - A view is an event in the stream, with a video ID and a time
  data:
    - counts (video, bucket, views), sharded by video, with minutes rolled up into hours
    - lists, window → the top 1,000 and their time
  tradeOffs:
    - Precomputed lists are fast, but only exist for fixed windows.
    - Adding up views before writing saves most writes, and delays the counts.
    - Exact counts need state for every video, which a sketch would avoid.
