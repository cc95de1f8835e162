title: Design a recommendation service
problem: Members of a professional network see ten recommended jobs when they open the site. We choose them from millions of open jobs.
opening: Let's design job recommendations for a professional network. What would you like to know first?
minutes: 45

# pages is per day, and peak is times the average.
scale:
  junior:
    values: {pages: 20000000, peak: 4, budget: 20000}
  senior:
    values: {pages: 80000000, peak: 4, budget: 55000}
  staff:
    values: {pages: 240000000, peak: 4, budget: 150000}
varies: [pages]
parts: [{kind: database, takes: 25}, {kind: cache, takes: 0.5}]

given: [jobs, member profiles, features, trained models]
requests:
  - id: page
    rate: views
    needs:
      - says: A page gets jobs to choose from
        path: [service, index or database or storage or cache or memory]
        missing: There's nothing to recommend.
        hint: For every page, a service has to wait for candidate jobs from an index, a database or a cache.
      - says: A page looks up features
        path: [service, database or storage]
        timing: optional
        missing: The model knows nothing about the member.
        hint: A service has to look up features in a database, or in a cache that calls one on a miss. That call may be optional.
      - says: The model ranks a page's jobs
        path: [service, model]
        timing: optional
        missing: Nothing ranks the jobs for this visit.
        hint: For every page, a service has to call a model server. That call may be optional, but give it at least 40 ms.
      - says: There are enough GPUs to rank every page
        path: [service, model]
        timing: optional
        machines: gpus
        costs: peak
        missing: Most pages aren't ranked for this visit.
        hint: A ranking can't be reused, so every page needs the model. One model server ranks 400 pages a second.
  - id: click
    rate: clicks
    writes: true
    needs:
      - says: A click is saved
        path: [service, queue or database or storage]
        timing: stored
        missing: Clicks can get lost.
        hint: A service has to put every click in a queue, or wait until a database or storage has it.
      - says: A click reaches a store
        path: [service, database or storage]
        timing: later
        missing: The system never learns from clicks.
        hint: Every click has to get to a database or to storage, now or later.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What do we recommend?
      - Do we recommend people or posts, too?
      - Do we design the model itself?
      - Are there sponsored jobs?
    answer: Show ten open jobs, and record what members click or dismiss. Another team trains the model. Skip ads, search, and recommending people.
    confirmed: Show ten jobs and record clicks; the model is given
    shows: {drawn: [ad service, ads, WebSocket gateway]}
  - id: pages
    essential: true
    asks:
      - How many requests do we get per day?
      - What scale should I plan for?
      - How many page views are there?
      - How much traffic do we get?
      - How often do members click?
      - What's the ratio of reads to writes?
    answer: "We serve {pages} pages a day. One in ten leads to a click."
    confirmed: "{pages} pages a day, and 1 click per 10 pages"
  - id: model
    essential: true
    asks:
      - How fast is the model?
      - How many jobs can the model score?
      - How many open jobs are there?
      - How big is the catalog?
      - What does inference cost?
    answer: There are 10 million open jobs. The model scores 300 of them for one member in 20 ms, and a GPU server runs 8 such calls at once.
    confirmed: 10 million jobs; the model scores 300 in 20 ms, 8 calls at once per server
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Monday mornings bring 4 times the average.
    confirmed: Peak is 4 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How many members are there?
      - How many users do we have?
      - How big are the features?
      - How much data do we keep per member?
      - How big is an embedding?
    answer: We have 200 million members. The features of a member or a job take 2 KB, including an embedding.
    confirmed: 200 million members; 2 KB of features per member or job
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - How long can the page wait?
      - What are the non-functional requirements?
    answer: Respond to 99% of requests within 400 ms, even on a bad day. A click should be stored within a minute.
    confirmed: 99% of responses in 400 ms
    shows: {objective: latency}
  - id: fresh
    asks:
      - Can we precompute the recommendations?
      - Can we cache a member's results?
      - How fresh do recommendations have to be?
      - Should a click change the next page?
      - How soon must a new job appear?
    answer: The order depends on what the member is doing right now, so normally we rank for every page. You may precompute the candidates. A new job should appear within an hour, and a closed one should disappear within minutes.
    confirmed: Rank for every page; candidates may be precomputed
  - id: degraded
    asks:
      - What if the model is down?
      - How reliable is the ranker?
      - Is a worse list better than no list?
      - Can we show unranked results?
      - What availability do we need?
      - What error rate is acceptable?
    answer: A bad release has hung all model servers before. An unranked or older list is fine until they're back, but an error isn't. At most 1 request in 1,000 may fail.
    confirmed: Without the model, show an unranked list; under 0.1% of requests fail
    shows: {dive: ranker-hangs}
  - id: features
    asks:
      - Where do the features come from?
      - How fast is the feature store?
      - What cache hit rate can I expect for features?
      - What if the cache goes down?
      - Can we rank with missing features?
      - Can features be stale?
    answer: A page's features take one 25 ms database read, and a cache can answer 90% of those. We've lost a whole cache cluster at peak. When that happens, pages may go without features, but we still have to record every click.
    confirmed: Features take 25 ms, and 90% can be cached; if the cache dies, pages may go without them
    shows: {dive: dead-cache}
  - id: success
    asks:
      - What are we optimizing for?
      - How do we measure success?
      - What makes a recommendation good?
      - Do we run A/B tests?
      - Which business metric matters?
    answer: We want applications that employers respond to. Clicks alone are easy to inflate.
    confirmed: Optimize for applications that get a response
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - How many GPUs can we afford?
    answer: "${budget} a month for serving, not counting training."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: views, label: Pages at peak, formula: pages / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 926, senior: 3704, staff: 11111}}
  - {id: clicks, label: Clicks at peak, formula: views / 10, unit: /s, accept: [0.5, 2], expected: {junior: 92.6, senior: 370, staff: 1111}}
  - id: requests
    label: Requests at peak
    formula: views + clicks
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 1019, senior: 4074, staff: 12222}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about Monday morning?"}
  - {id: gpus, label: GPU servers that are busy at peak, formula: views * 0.02 / 8, unit: machines, accept: [0.5, 2], expected: {junior: 2.31, senior: 9.26, staff: 27.8}}
  - {id: storage, label: Features of all members and jobs, formula: 210000000 * 2 KB, unit: GB, accept: [0.3, 3], expected: {junior: 420, senior: 420, staff: 420}}
counted: [requests, gpus, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 400ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: clicks, percentile: 99, under: 60s}
  cost: {under: budget, per: month}

flawed: [ranker-hangs, dead-cache]

deepDives:
  - id: ranker-hangs
    when: the model servers hung
    ask: After a bad release, every model server accepts calls and never answers. What do members see?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: ranker, set: {servers: 0}}
    missed: "{result} You already have candidates before you call the model. How long do you wait for it, and what do you return then?"
    strong: Give the model a timeout that fits in the page's 400 ms, and then return the candidates in their own order. A circuit breaker saves the wait, and an alert on the share of unranked pages tells you that it's happening.
  - id: dead-cache
    when: the cache died
    ask: Your whole cache cluster dies on Monday morning, and every lookup goes to whatever is behind it. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: features, set: {hits: 0, errors: 1}}
    missed: "{result} Can the database take every lookup? If not, can a page go without it, and do clicks and candidates need it, too?"
    strong: Size the feature store for every lookup. Or limit the wait and go without features, as long as candidates and clicks don't depend on the overloaded store.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Find the part with the least capacity for its share of the requests. If it's the model, you can also score fewer candidates for each page, at some cost in quality.
  - id: cold-start
    ask: A job was posted an hour ago, and nobody has clicked it. A member joined today, and has clicked nothing. How does either get a good match?
    predict: [{measure: words}]
    strong: Match on content, such as title, skills and location, which needs no history. Reserve a few impressions for new jobs, since a job that's never shown never gets clicks.
  - id: better
    ask: A new model scores better on last month's logs. How do you know that it's better for members?
    predict: [{measure: words}]
    strong: The logs only cover what the old model showed. Run an A/B test, split by member, with a metric chosen in advance, such as applications that get a response. Watch latency and dismissals, too.
  - id: skew
    levels: [senior, staff]
    ask: The model is excellent in training and mediocre in production, although its code is identical. What do you suspect?
    predict: [{measure: words}]
    strong: Its features differ. Training may compute them differently, or use values from after the click. Log the features that each page was ranked with, and train on those.

answers:
  api:
    - GET /recommendations?limit=10 returns jobs, a request ID, a cursor, and whether the model ranked them
    - POST /events with the request ID, a job, its position, and whether it was seen, clicked or dismissed
  data:
    - Features by member ID and by job ID, in a key-value store
    - A nearest-neighbor index of job embeddings, with location and status for filtering
    - An append-only log of impressions, with the model's version and the features that it saw
  tradeOffs:
    - The model only sees 300 jobs, so it can't rescue one that retrieval missed.
    - Falling back keeps the page up, but hides an outage unless you measure it.
    - Showing new jobs costs a few clicks now, and produces better training data.
