title: Design a news feed
aliases: [Instagram, Twitter timeline]
problem: People follow each other. Everyone sees the latest posts from the people they follow.
opening: Let's design a news feed. Where do you want to start?
minutes: 45
system: news-feed                       # the running system to break afterward

# Per day and person, except people, peak (times the average), followers and largest (accounts).
scale:
  junior:
    values: {people: 1000000, feeds: 10, posts: 0.2, peak: 3, followers: 200, largest: 100000, budget: 4000}
  senior:
    values: {people: 20000000, feeds: 10, posts: 0.2, peak: 3, followers: 200, largest: 5000000, budget: 10000}
    full: {people: 600000000, feeds: 30, largest: 100000000}
  staff:                                # one region, carrying everything after the other is lost
    values: {people: 200000000, feeds: 10, posts: 0.2, peak: 3, followers: 200, largest: 50000000, budget: 200000}
    full: {people: 1500000000, feeds: 30, largest: 300000000}
varies: [people]
parts: [{kind: database, takes: 10}, {kind: worker, takes: 20}]

given: [list of who follows whom, users, uploaded media]
requests:
  - id: feed
    rate: feeds
    readsFrom: [post]
    needs:
      - says: A feed loads its posts
        path: [service, database]
        missing: Your design can't load a feed.
        hint: For every feed, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: post
    rate: posting
    writes: true
    needs:
      - says: A post is stored
        path: [service, database]
        timing: stored
        missing: Your design doesn't store posts.
        hint: A service has to save every post in a database.
      - says: A post gets to its followers
        path: [service, worker, cache or database]
        timing: later
        missing: Followers never see a post.
        hint: Querying 200 accounts for every feed is too slow, so workers have to write each post into timelines, in a cache or a database.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - Which core features should I design?
      - What can users do?
      - Should people be able to search?
      - Do we need notifications or direct messages?
      - What's in scope?
    answer: Posting and reading the feed. Skip search, messages, and notifications.
    confirmed: Post and read the feed
    shows: {drawn: [search index, notification service, WebSocket gateway]}
  - id: people
    essential: true
    asks:
      - How many people use it?
      - How large is our user base?
      - What scale should I plan for?
      - How many users are there?
      - How many DAUs do we have?
      - How many daily active users do we have?
      - What scale are we designing for?
      - How big is the user base?
    answer: "{people} people use it each day."
    confirmed: "{people} people a day"
  - id: feeds
    essential: true
    asks:
      - How often do people open the feed?
      - How many feed requests do we get?
      - How often does a user refresh the feed?
      - How many feed loads per user?
      - How read-heavy is it?
      - What's the ratio of reads to writes?
    answer: "Each person opens the feed about {feeds} times a day."
    confirmed: "Each person opens the feed {feeds} times a day"
  - id: posts
    essential: true
    asks:
      - How often do people post?
      - How many posts does a user write?
      - How many writes per second?
      - How often do they post?
      - How many posts do we get per day?
      - What's the write volume?
      - Does everyone post or just a few?
    answer: On a given day, 1 person in 5 writes a post.
    confirmed: 1 person in 5 posts each day
  - id: peak
    asks:
      - Is traffic even throughout the day?
      - What does peak traffic look like?
      - Are there busy hours?
      - Is there a peak?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: Evenings are busy. The peak is 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - Do posts have photos or videos?
      - Can posts contain media?
      - What's the size of a post?
      - Are there images and videos?
      - Are there images and videos in posts?
      - How big is a post?
      - Is it text only?
      - What can people post?
    answer: Text only. Figure 1 KB per post, including metadata.
    confirmed: Posts are text, about 1 KB
    shows: {estimate: storage}
  - id: page
    asks:
      - How many posts do we show at once?
      - How many posts does one request return?
      - Can people keep scrolling?
      - Is the feed paginated?
      - How long is a page of the feed?
      - Is it infinite scroll?
    answer: 20 posts at a time. People scroll for more.
    confirmed: 20 posts per page
    shows: {estimate: bandwidth}
  - id: order
    asks:
      - Is the feed ranked or chronological?
      - Is it newest first?
      - Do we sort by relevance?
      - Is there an algorithm that picks posts?
      - What order are posts in?
      - Do we need a ranking model?
      - Newest first?
    answer: Newest first. No ranking.
    confirmed: Newest first
    shows: {drawn: [ranking service]}
  - id: retention
    asks:
      - How long do we keep posts?
      - Do we store old posts forever?
      - What's the retention period?
      - Do posts expire?
      - Can I scroll back to old posts?
      - How many years of data should I plan for?
    answer: Plan to keep five years of data.
    confirmed: Keep posts for 5 years
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast should the feed load?
      - What's our latency target?
      - Is there an SLA on latency?
      - Is there an SLO for reads?
      - What p99 do we need?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of feeds should load in under 500 ms.
    confirmed: 99% of feeds load in under 500 ms
    shows: {objective: latency}
  - id: freshness
    asks:
      - How soon should followers see a new post?
      - How quickly does a new post have to reach the feeds?
      - Can the feed be a little stale?
      - Does the feed update in real time?
      - Is eventual consistency OK?
      - Can a post show up late?
      - Does the feed have to be real time?
    answer: Followers should see a post within 5 seconds. It doesn't have to be instant.
    confirmed: Followers see a post within 5 seconds
    shows: {dive: celebrity}
  - id: followers
    asks:
      - How many followers do people have?
      - What's the largest number of followers?
      - Are there accounts with a huge following?
      - How big is the fan-out?
      - How many people does a typical user follow?
      - Are there celebrities?
      - What's the largest account?
      - Is the follower count skewed?
    answer: Most people have about 200 followers. The largest account has {largest}.
    confirmed: About 200 followers each, {largest} at most
    shows: {dive: celebrity}
  - id: failures
    asks:
      - What should happen when something breaks?
      - What happens if the database goes down?
      - What availability do we need?
      - How many errors can we tolerate?
      - Does it have to work when the cache is down?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 request in 1,000 may fail, even when we lose the cache.
    confirmed: Under 0.1% of requests fail, even without the cache
    shows: {dive: dead-cache}
  - id: own-post
    asks:
      - Should I see my own post right away?
      - Does a post show up in its author's feed at once?
      - Do we need read-your-writes?
      - What does the author see after posting?
      - Can my own post be delayed?
    answer: You should see your own post as soon as you refresh.
    confirmed: You see your own posts right away
  - id: budget
    asks:
      - Is there a budget?
      - What's our budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - How much can it cost?
      - Are there cost constraints?
      - How much money do we have?
    answer: "${budget} a month for servers and storage."
    confirmed: "${budget} a month"
    shows: {objective: cost}
  - id: regions
    levels: [staff]
    asks:
      - Where are our users?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global service?
    answer: We run in two regions. If one goes down, the other has to handle all the traffic.
    confirmed: Either region can handle all the traffic
    shows: {dive: lost-region}
  - id: one-region
    levels: [junior, senior]
    asks:
      - Where are our users?
      - Are users in one region or global?
      - Is this a global service?
    answer: One region is enough.
    confirmed: One region

# `formula` uses scale values and earlier estimates. Check each step against the candidate's own earlier numbers.
# `accept` is a range of multiples of the expected value. `slips` recognize a typical wrong result.
estimates:
  - {id: feeds, label: Feeds at peak, formula: people * feeds / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 347, senior: 6944, staff: 69444}}
  - {id: posting, label: Posts at peak, formula: people * posts / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 6.94, senior: 139, staff: 1389}}
  - id: requests
    label: Requests at peak
    formula: feeds + posting
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 354, senior: 7083, staff: 70833}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the evening?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
  - {id: storage, label: Storage for 5 years, formula: people * posts * 1 KB * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 0.365, senior: 7.3, staff: 73}}
  - {id: bandwidth, label: Bandwidth out at peak, formula: feeds * 20 * 1 KB, unit: MB/s, accept: [0.3, 3], expected: {junior: 6.9, senior: 139, staff: 1389}}
  - {id: cache, label: Cache for timelines, formula: people * 200 * 8 B, unit: GB, accept: [0.3, 3], expected: {junior: 1.6, senior: 32, staff: 320}}   # 200 post IDs each
  - {id: deliveries, label: Timeline updates at peak, formula: posting * followers, unit: /s, accept: [0.3, 3], expected: {junior: 1389, senior: 27778, staff: 277778}}
counted: [requests, storage, bandwidth]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: feeds, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: posts, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [dead-cache, celebrity]

deepDives:
  - id: dead-cache
    when: the cache died
    ask: The cache dies. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: timelines, set: {hits: 0, errors: 1}}
    missed: "{result} What's the smallest change that fixes it?"
    strong: The feeds that the cache used to answer have to come from the database. Compare that load with what the database can handle, then add replicas or keep timelines in a second store.
  - id: celebrity
    when: a celebrity posted
    ask: Someone with {largest} followers posts. What happens?
    predict: [{measure: freshness, ask: "How long do other people's posts take to show up?", unit: s, within: 2x}]
    event: {component: fanout, add: largest / 200, of: post, unless: celebrities}
    missed: Everyone else's posts were {freshness} late. Which posts shouldn't go through that queue? If feeds fetch those themselves, draw the part that keeps them.
    strong: Push posts from ordinary accounts. Store a celebrity's post once, keep it in every feed server's memory, and merge it in when someone loads a feed. To draw that, add an in-process cache for those posts, and have the feed service read both it and the timeline on every request.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: retries
    levels: [senior, staff]
    after: {failed: dead-cache}
    ask: The cache is still down. The app retries each failed request twice, right away. Does that help?
    predict: [{measure: load, ask: "How many requests a second reach the load balancer?", unit: /s, within: 1.5x}]
    event: {component: timelines, set: {hits: 0, errors: 1}, retries: 2}
    missed: "Clients now send {load} requests a second, and {errors} still fail. What would you change in the app?"
    strong: Retries can't add capacity. Back off with jitter, cap retries at 10% of requests, and shed excess load early.
  - id: own-post
    ask: I post, refresh, and don't see my post. Why?
    predict: [{measure: words}]
    strong: Merge the author's latest posts from the primary for a few seconds, or let the app show the post it just sent.
  - id: lost-region
    levels: [staff]
    ask: We lose a region at the evening peak. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - GET /feed?before=POST_ID&limit=20
    - POST /posts with an idempotency key, so that a retry doesn't post twice
  data:
    - posts (author, id, text, created), primary key (author, id); IDs sort by time
    - follows (follower, followee), indexed both ways
    - timelines, person → the latest 200 post IDs
  tradeOffs:
    - Pushing makes reads cheap and posts expensive, so the few big accounts are pulled instead.
    - Followers may see a post a few seconds late.
    - The database is mostly idle until the cache fails.
