title: Design a distributed cache
problem: An online shop reads far more than its database can handle. Put a cache that spans several machines in front of it.
opening: Our shop's database can't keep up, so we need a cache. What do you need to know?
minutes: 45
system: distributed-cache               # the running system to break afterward

# Per day, except reads and writes (per page), peak (times the average), keys and budget.
scale:
  junior:
    values: {pages: 1000000, reads: 10, writes: 0.5, peak: 3, keys: 2000000, budget: 3000}
  senior:
    values: {pages: 20000000, reads: 10, writes: 0.5, peak: 3, keys: 50000000, budget: 4000}
    full: {pages: 300000000, keys: 1000000000}
  staff:                                # one region, carrying everything after the other is lost
    values: {pages: 200000000, reads: 10, writes: 0.5, peak: 3, keys: 500000000, budget: 25000}
    full: {pages: 2000000000, keys: 5000000000}
varies: [pages, keys]
parts: [{kind: database, takes: 40}, {kind: cache, hits: 0.98}]

given: [list of cache nodes]
requests:
  - id: read
    rate: reading
    readsFrom: [write]
    needs:
      - says: A read checks the cache, then the database on a miss
        path: [cache, database]
        missing: Your cache isn't in front of the database.
        hint: Every read has to wait for a shared cache, and that cache has to ask the database when it misses.
  - id: write
    rate: writing
    writes: true
    needs:
      - says: A write gets to the database
        path: [database]
        timing: stored
        missing: Your design loses writes.
        hint: Every write has to get to the database, directly or through the cache.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What operations do we need?
      - What does the cache's API look like?
      - Do entries expire?
      - Do we only need get and put?
      - Do we need lists, sets, or transactions?
      - Is it a simple key-value store?
      - What's in scope?
    answer: Get, put, delete, and expiration. Nothing else.
    confirmed: Get, put, delete, and expiration
    shows: {drawn: [search index, queue, topic, object storage, files]}
  - id: pages
    essential: true
    asks:
      - How many people visit the shop?
      - How much traffic do we have?
      - How many page views do we get?
      - How many pages do we show?
      - What scale are we designing for?
      - How much traffic does the shop have?
    answer: "The shop gets {pages} page views a day."
    confirmed: "{pages} pages a day"
  - id: reads
    essential: true
    asks:
      - How many values does a page need?
      - How many lookups per page?
      - How many reads per second?
      - How many reads are there?
      - How often do we read from the cache?
      - What do we read for each page?
    answer: Each page reads 10 values.
    confirmed: 10 reads per page
  - id: writes
    essential: true
    asks:
      - How often do values change?
      - Is it mostly reads?
      - How often do we update an entry?
      - What's the ratio of reads to writes?
      - How many writes are there?
      - How read-heavy is it?
    answer: Every other page changes a value, such as a shopping cart. That's one write for every 20 reads.
    confirmed: 1 write for every 2 pages
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: In the evening, traffic is 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How much data do we cache?
      - How large is the data set?
      - How many items do we have to hold?
      - How much memory do we need?
      - How many keys are there?
      - How big are the values?
      - Does everything fit on one machine?
    answer: "{keys} keys. Figure 1 KB each, including overhead."
    confirmed: "{keys} keys, 1 KB each"
    shows: {estimate: memory}
  - id: hits
    asks:
      - What's the hit rate?
      - What share of reads should the cache serve?
      - What's the miss rate?
      - What hit ratio should I assume?
      - How many reads miss the cache?
      - How well does caching work here?
    answer: About 98% of reads are hits once the cache is warm.
    confirmed: 98% hits once it's warm
    shows: {estimate: misses}
  - id: popular
    asks:
      - Are there hot keys?
      - Does a single product ever get most of the reads?
      - Is access skewed?
      - What happens during a flash sale?
      - Are some keys much more popular?
      - Is the load spread evenly over the keys?
      - What happens during a sale?
    answer: During a sale, 4 out of 5 reads are for one product.
    confirmed: During a sale, most reads are for one key
    shows: {dive: hot-key}
  - id: staleness
    asks:
      - Is stale data OK?
      - May the cache and the database disagree for a while?
      - Is eventual consistency enough?
      - How fresh do prices and carts have to be?
      - How soon does a change have to show?
      - Do we need strong consistency?
      - Is eventual consistency OK?
    answer: Product data may be a few seconds stale. A cart has to be up to date.
    confirmed: Products may be seconds stale, but carts may not
    shows: {dive: hot-key}
  - id: latency
    asks:
      - What latency do we need?
      - What's the p99 target?
      - How fast should a read be?
      - Is there an SLO?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of reads should take less than 200 ms, even if some of them miss.
    confirmed: 99% of reads take under 200 ms, misses included
    shows: {objective: latency}
  - id: database
    asks:
      - How much can the database handle?
      - What's the database's latency?
      - How many queries per second can the database take?
      - How slow is the database?
      - How long does a query take?
      - What happens on a miss?
    answer: A query takes 40 ms, and one database machine runs 32 at once.
    confirmed: A query takes 40 ms, 32 at once per machine
    shows: {dive: dead-node}
  - id: failures
    asks:
      - What if a node goes down?
      - Does the cache have to be highly available?
      - Do we have to tolerate the loss of a cache server?
      - What availability do we need?
      - How many errors can we tolerate?
      - Can we lose cached data?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 request in 1,000 may fail, even when a quarter of the nodes die. We can lose cached values, because the database has them.
    confirmed: Under 0.1% of requests fail, even when a node dies
    shows: {dive: dead-node}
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
    answer: "${budget} a month, including the database."
    confirmed: "${budget} a month, including the database"
    shows: {objective: cost}
  - id: regions
    levels: [staff]
    asks:
      - Where are our customers?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global shop?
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
  - {id: reading, label: Reads at peak, formula: pages * reads / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 347, senior: 6944, staff: 69444}}
  - {id: writing, label: Writes at peak, formula: pages * writes / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 17.4, senior: 347, staff: 3472}}
  - id: requests
    label: Requests at peak
    formula: reading + writing
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 365, senior: 7292, staff: 72917}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the evening?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
      - {formula: requests / reads, say: "Those are the pages. How many values does each of them read?"}
  - {id: memory, label: Memory for all values, formula: keys * 1 KB, unit: GB, accept: [0.3, 3], expected: {junior: 2, senior: 50, staff: 500}}
  - {id: misses, label: Reads that miss, formula: reading * 0.02, unit: /s, accept: [0.4, 2.5], expected: {junior: 6.94, senior: 139, staff: 1389}}
  - {id: lost, label: Reads that lose their node if 1 of 4 dies, formula: reading / 4, unit: /s, accept: [0.5, 2], expected: {junior: 86.8, senior: 1736, staff: 17361}}
counted: [requests, memory, misses]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [dead-node, hot-key]

deepDives:
  - id: dead-node
    when: a quarter of the cache died
    ask: A rack loses power, and you lose the nodes that hold a quarter of all keys. What happens to requests for those keys?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: nodes, set: {errors: 0.25}}
    missed: "{result} Who else could have had these values? Make that the fallback of your call."
    strong: The next node on the ring that's in another rack keeps a replica of each value. When a node dies, clients ask the replica, and the database hardly notices.
  - id: hot-key
    when: one key got 4 out of 5 reads
    ask: A sale begins, and 4 out of 5 reads are for the same product. One node has it. What happens?
    predict: [{measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: nodes, set: {servers: 1}, share: 0.8}
    missed: "{result} How do you keep that one key off the node?"
    strong: Keep the most popular values in each app server's memory for a few seconds. Then the node hardly sees them.
  - id: cleared
    ask: Someone clears the whole cache by mistake. What happens to the database?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {component: nodes, set: {hits: 0}}
    missed: "{result} How does the cache ever fill up again?"
    strong: Limit how many queries run at once, and allow only one per key. Requests that can't wait fail fast, and each one that succeeds fills the cache a little.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: new-node
    ask: You have four nodes and add a fifth. How many keys move?
    predict: [{measure: words}]
    strong: With consistent hashing, a fifth of the keys move. If you had used the hash modulo the number of nodes, four fifths would move.
  - id: stampede
    ask: A popular value expires, and 1,000 requests miss it at once. How many queries does the database get?
    predict: [{measure: words}]
    strong: "Just one query. The first request loads the value, and the others wait for it or get the old one. Popular values can also be refreshed before they expire."
  - id: lost-region
    levels: [staff]
    ask: We lose a region in the evening. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - GET KEY, SET KEY VALUE with a time to live, and DEL KEY
    - The client library knows the ring, so each call goes straight to the right node
  data:
    - Each node has a hash table from key to value and expiration, and a list in order of last use
    - Each node's positions on the ring, with a version, so that clients notice a change
  tradeOffs:
    - Consistent hashing moves few keys when a node joins, but it needs virtual nodes to spread them evenly.
    - A second copy of each value doubles the memory, and protects the database when a node dies.
    - Popular values can be a few seconds old.
