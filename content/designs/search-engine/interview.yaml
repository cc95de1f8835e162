title: Design a search engine
problem: An online marketplace has 100 million products. People type a few words and get the ten best matches, with suggestions while they type.
opening: Let's build search for a marketplace. Where do you want to begin?
minutes: 45
system: search-engine                   # the running system to break afterward

# Per day, except typing (suggestions per search), peak (times the average), products, bulk (an import) and budget.
scale:
  junior:
    values: {searches: 3000000, typing: 4, changes: 250000, peak: 2, products: 100000000, bulk: 50000, budget: 4000}
  senior:
    values: {searches: 60000000, typing: 4, changes: 5000000, peak: 2, products: 100000000, bulk: 200000, budget: 7000}
    full: {searches: 600000000, changes: 20000000, bulk: 500000}
  staff:                                # one region, carrying everything after the other is lost
    values: {searches: 600000000, typing: 4, changes: 50000000, peak: 2, products: 100000000, bulk: 500000, budget: 50000}
    full: {searches: 2000000000, changes: 50000000, bulk: 1000000}
varies: [searches, changes]
parts: [{kind: cache, hits: 0.6}]

given: [past queries that suggestions come from, ranking signals]
requests:
  - id: search
    rate: searching
    readsFrom: [change]
    needs:
      - says: A search queries the index
        path: [service, index]
        missing: Your design can't search.
        hint: "For every search, a service has to wait for a search index (kind: index), or for a cache that calls one on a miss."
      - says: The index fits on its machines
        path: [service, index]
        machines: shards
        costs: peak
        missing: The index doesn't fit.
        hint: The index takes 100 GB, and one machine holds 25 GB.
  - id: suggest
    rate: suggesting
    needs:
      - says: People get suggestions while they type
        path: [service, memory or cache or index or database]
        missing: Nobody gets suggestions.
        hint: "A service has to look up suggestions in its own memory (kind: memory), a cache, an index or a database."
  - id: change
    rate: changing
    writes: true
    needs:
      - says: A product change reaches the index
        path: [service, index or storage]
        timing: later
        missing: Product changes never show up in search.
        hint: Every change has to get to the index, or to the storage that the index loads its files from.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - What should search be able to do?
      - Can people filter or use facets?
      - Do we show sponsored results?
      - Do we need filters or categories?
      - Is it personalized?
      - What's in scope?
    answer: Search and suggestions. Skip filters, ads, and personalization.
    confirmed: Search and suggestions
    shows: {drawn: [ad service, ads, recommendation service, recommendations, user service, notification service]}
  - id: searches
    essential: true
    asks:
      - How many searches are there?
      - How much search traffic do we get?
      - What throughput do we need?
      - How many queries per day?
      - What's the QPS?
      - How many users do we have?
    answer: "{searches} searches a day."
    confirmed: "{searches} searches a day"
  - id: suggestions
    essential: true
    asks:
      - Do we need autocomplete?
      - How many typeahead requests are there?
      - Do we send a request for each key press?
      - How many suggestions do we need per search?
      - Do we suggest after every letter?
      - How do suggestions work?
    answer: The app asks for suggestions about 4 times per search.
    confirmed: 4 requests for suggestions per search
  - id: changes
    essential: true
    asks:
      - How often do products change?
      - How many catalog updates do we get?
      - How often do sellers add or edit listings?
      - How many new products are there?
      - What's the write volume?
      - How often do we update the index?
    answer: "{changes} products are added or changed each day."
    confirmed: "{changes} products change per day"
  - id: size
    asks:
      - How big is the index?
      - How large is one document?
      - How much of the index can one server hold?
      - How big is a product description?
      - How much text do we index?
      - Does the index fit on one machine?
    answer: 2 KB of text per product. The index takes half as much, and a machine holds 25 GB of it.
    confirmed: 2 KB per product; the index is half of that, 25 GB per machine
    shows: {estimate: shards}
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: People shop in the evening. The peak is twice the average.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: imports
    asks:
      - Do products arrive all at once?
      - Do updates come in large batches?
      - Can a seller import a whole catalog?
      - Are there bulk updates?
      - Do changes come in bursts?
    answer: Some sellers import {bulk} products at once.
    confirmed: Imports of up to {bulk} products at once
    shows: {dive: import}
  - id: freshness
    asks:
      - How soon must a new product show up?
      - How long until a change is searchable?
      - Do we index in real time?
      - Can results be stale?
      - Can the index be behind?
      - How fresh do results have to be?
      - Is eventual consistency OK?
    answer: A change may take a few minutes to show up.
    confirmed: Changes may take a few minutes to show up
    shows: {dive: import}
  - id: popular
    asks:
      - Are some queries more popular?
      - Do the same searches come up again and again?
      - How are queries distributed?
      - Can we cache results?
      - Do people search for the same things?
      - How many searches are repeated?
    answer: About 6 in 10 searches are for popular queries.
    confirmed: 60% of searches are popular ones
    shows: {dive: new-ranking}
  - id: ranking
    asks:
      - What makes a result good?
      - What decides the order of results?
      - What does best match mean?
      - Which signals go into relevance?
      - How do we rank results?
      - Does the ranking change?
      - Is it sorted by relevance?
    answer: We rank a product by the words it contains, and by how well it sells. The formula changes every week.
    confirmed: Rank by words and sales; the formula changes weekly
    shows: {dive: new-ranking}
  - id: latency
    asks:
      - What latency do we need?
      - How quickly do results and suggestions have to appear?
      - What's the p99 target?
      - How fast should a search be?
      - Is there an SLO?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 200 ms.
    confirmed: 99% of requests take under 200 ms
    shows: {objective: latency}
  - id: failures
    asks:
      - What should happen when something breaks?
      - What availability do we need?
      - How many errors can we tolerate?
      - Are partial results OK?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 request in 1,000 may fail, even when the cache is empty.
    confirmed: Under 0.1% fail, even with an empty cache
    shows: {dive: new-ranking}
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - What's our budget?
      - How much can it cost?
      - Are there cost constraints?
      - How much money do we have?
    answer: "${budget} a month for servers."
    confirmed: "${budget} a month"
    shows: {objective: cost}
  - id: regions
    levels: [staff]
    asks:
      - Where are our customers?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global marketplace?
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
  - {id: searching, label: Searches at peak, formula: searches / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 69.4, senior: 1389, staff: 13889}}
  - {id: suggesting, label: Suggestions at peak, formula: searching * typing, unit: /s, accept: [0.5, 2], expected: {junior: 278, senior: 5556, staff: 55556}}
  - {id: changing, label: Changed products at peak, formula: changes / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 5.79, senior: 116, staff: 1157}}
  - id: requests
    label: Requests at peak
    formula: searching + suggesting + changing
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 353, senior: 7060, staff: 70602}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the evening?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
      - {formula: searching, say: "Those are the searches. What about the suggestions?"}
  - {id: storage, label: Size of the index, formula: products * 2 KB * 0.5, unit: GB, accept: [0.3, 3], expected: {junior: 100, senior: 100, staff: 100}}
  - {id: shards, label: Machines to hold one copy of it, formula: storage / 25 GB, unit: machines, accept: [0.5, 2], expected: {junior: 4, senior: 4, staff: 4}}
counted: [requests, storage, suggesting]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [new-ranking, import]

deepDives:
  - id: new-ranking
    when: the ranking changed
    ask: We improve the ranking, so every cached result is out of date. What happens when we switch?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: results, set: {hits: 0}}
    missed: "{result} How many searches can your index handle by itself?"
    strong: Size the index for all searches, not only for misses. Or switch a few percent of people at a time, while the cache fills up.
  - id: import
    when: a seller imported a catalog
    ask: "A seller imports {bulk} products at once. What happens to everyone's searches?"
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: indexing, add: bulk, of: change}
    missed: "{result} What do imports and searches share?"
    strong: Build new index segments on other machines. The search servers only load finished files, so an import costs them next to nothing.
  - id: growth
    ask: It's Black Friday, and traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: slow-shard
    ask: The index has four shards, and one of them gets slow. How many searches get slow?
    predict: [{measure: words}]
    strong: Every search that misses the cache gets slow, because it fans out to all shards and waits for the slowest. Stop waiting after 100 ms, and show what the others found.
  - id: two-words
    ask: Someone searches for two words. How do you find the matches without reading 100 million products?
    predict: [{measure: words}]
    strong: An inverted index has a sorted posting list of products for each word. Walk through both lists together to compute their intersection.
  - id: better
    levels: [senior, staff]
    ask: You have a new ranking formula. How do you know that it's better?
    predict: [{measure: words}]
    strong: "First compare both formulas on searches with known good results. Then run an A/B test: show the new one to a few percent of people, and see whether they find and buy more."
  - id: lost-region
    levels: [staff]
    ask: We lose a region in the evening. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - GET /search?q=WORDS&limit=10; the response says whether results are complete
    - GET /suggest?q=PREFIX; browsers may cache the response for a few minutes
    - PUT /products/ID; 202, because it shows up later
  data:
    - The inverted index, word → sorted list of products, each with its term frequency
    - Immutable index files, plus a list of deleted products; merged in the background
    - A trie with the ten best suggestions at each prefix
  tradeOffs:
    - Sharding by product keeps updates simple, but every search hits every shard.
    - New products show up a few minutes late, because the index is built elsewhere.
    - Suggestions come from a trie in memory, so they are fast, and a little out of date.
