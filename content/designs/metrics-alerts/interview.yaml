title: Design a metrics and alerting system
problem: Our servers report numbers every few seconds. Engineers look at them on dashboards, and rules page whoever is on call.
opening: Let's design the monitoring for our servers. Where would you like to start?
minutes: 45

# servers is the average fleet, peak is times that, and panels is the extra graphs on screen during an outage.
scale:
  junior:
    values: {servers: 2000, peak: 2, panels: 6000, budget: 8000}
  senior:
    values: {servers: 10000, peak: 2, panels: 30000, budget: 11000}
    full: {servers: 50000, panels: 150000}
  staff:
    values: {servers: 25000, peak: 2, panels: 75000, budget: 20000}
    full: {servers: 150000, panels: 450000}
varies: [servers, panels]
parts: [{kind: database, takes: 20}]

given: [alert rules, dashboards]
requests:
  - id: graph
    rate: graphs
    readsFrom: [report]
    needs:
      - says: A graph gets its data
        path: [service, cache or memory or database or storage or index]
        timing: optional
        missing: Dashboards have no data.
        hint: For every graph, a service has to read samples from a cache, its own memory, a database or storage.
      - says: Graphs can show history
        path: [service, database or storage or index]
        timing: optional
        share: 0.1
        missing: Dashboards can't show history.
        hint: At least one graph in ten has to reach a database or storage, directly or through a cache. That call may be optional.
  - id: rule
    rate: checks
    readsFrom: [report]
    needs:
      - says: A rule check reads recent samples
        path: [service, cache or memory or database or storage or index]
        missing: No alert rule is ever checked.
        hint: A timer sends each rule check as a request. A service has to wait for recent samples from a cache, its own memory or a database.
      - says: An alert reaches the pager
        path: [service, external]
        timing: later
        share: 0.001
        missing: Nobody is ever paged.
        hint: About 0.1% of rule checks have to reach the paging provider. Draw it as an external service.
      - says: An alert reaches the pager without waiting for storage
        path: [service, external]
        timing: later
        share: 0.001
        costs: storage-hangs
        missing: Nobody is paged when storage hangs.
        hint: Nothing on the way to the paging provider may wait for a database or storage.
  - id: report
    rate: reports
    writes: true
    needs:
      - says: A report is saved
        path: [service, queue or database or storage or index]
        timing: stored
        missing: A restart would lose samples.
        hint: A service has to save each server's report in a queue, a database or storage.
      - says: A report reaches long-term storage
        path: [service, database or storage or index]
        timing: later
        missing: You don't keep any history.
        hint: Every report has to get to a database or to storage, now or later.
      - says: New samples reach the rules through memory
        path: [service, cache or memory]
        timing: later
        readBy: rule
        costs: storage-hangs
        missing: Alerts go blind when storage hangs.
        hint: Every report also has to get to a cache or an in-process cache with nothing behind it, where rule checks can read it. Nothing on its way there may wait for storage.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - Do we handle logs or traces?
      - Do we send the pages ourselves?
      - Do we need anomaly detection?
      - Do we manage on-call schedules?
    answer: Collect numeric metrics, graph them, and check threshold rules. An outside provider delivers the pages. Skip logs, traces and on-call schedules.
    confirmed: Metrics, graphs and rules; a provider delivers pages
    shows: {drawn: [log service, logs, traces]}
  - id: servers
    essential: true
    asks:
      - How many servers do we monitor?
      - What scale should I plan for?
      - How many samples per second?
      - How often does a server report?
      - How many time series are there?
      - What's the write volume?
    answer: "We run {servers} servers on average. Every 10 seconds, each produces one report, with a sample for each of its 500 time series."
    confirmed: "{servers} servers on average; a report of 500 samples every 10 seconds"
  - id: reads
    essential: true
    asks:
      - How many dashboard queries do we get?
      - How many alert rules are there?
      - What's the ratio of reads to writes?
      - How often are rules evaluated?
      - What's the read volume?
    answer: For every 20 reports, we normally draw 2 graphs and check 3 rules.
    confirmed: 2 graphs and 3 rule checks per 20 reports
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Does the fleet autoscale?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: In the evening, the fleet scales up to twice its average size, and the reads grow with it.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a sample?
      - How many bytes per data point?
      - How well do samples compress?
      - How long do we keep the data?
      - What's the retention period?
      - Can we downsample old data?
    answer: A sample is 16 bytes, or about 2 compressed. Keep every sample for 30 days, and hourly summaries for a year.
    confirmed: 2 bytes per compressed sample; 30 days in full, a year of summaries
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - How quickly should a dashboard load?
      - How soon must a sample be visible?
      - What are the non-functional requirements?
    answer: Answer 99% of requests within a second. A new sample should be visible within 10 seconds.
    confirmed: 99% of responses in 1 second; samples visible in 10
    shows: {objective: latency}
  - id: outage
    asks:
      - What if the database goes down?
      - Do alerts have to work when storage is down?
      - Can we lose samples?
      - What availability do we need?
      - What error rate is acceptable?
      - Can a graph show partial data?
      - How much history do rules need?
    answer: All our databases and object stores share one disk cluster, and it has hung before. Queues and caches don't use it. Even then, at most 1 request in 1,000 may fail. Rules only need the last hour, graphs may leave out history, and samples may be stored late.
    confirmed: When all storage hangs, reports and rules must work, and graphs may be partial
    shows: {dive: storage-hangs}
  - id: crowd
    asks:
      - What happens to dashboard traffic during an incident?
      - Are there sudden bursts of queries?
      - Do people look at the same dashboards?
      - Can graphs be slightly stale?
      - Can we cache query results?
      - Is the read load skewed?
    answer: "In a big outage, people open {panels} more graphs, and each refreshes every 5 seconds. They all have to work. Nine queries in ten are repeats, and a result may be 10 seconds old."
    confirmed: "{panels} more graphs in an outage, refreshing every 5 seconds; 90% are repeats"
    shows: {dive: everyone-looks}
  - id: labels
    asks:
      - Do metrics have labels?
      - Who defines the metrics?
      - What about high cardinality?
      - Can teams add their own tags?
      - Should we push or pull?
    answer: Teams define their own metrics and labels, and nobody reviews them. Push or pull is up to you.
    confirmed: Teams choose their own labels
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month, not counting the paging provider."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: reports, label: Reports at peak, formula: servers * peak / 10, unit: /s, accept: [0.6, 1.7], expected: {junior: 400, senior: 2000, staff: 5000}}
  - {id: graphs, label: Graphs at peak, formula: reports * 2 / 20, unit: /s, accept: [0.5, 2], expected: {junior: 40, senior: 200, staff: 500}}
  - {id: checks, label: Rule checks at peak, formula: reports * 3 / 20, unit: /s, accept: [0.5, 2], expected: {junior: 60, senior: 300, staff: 750}}
  - id: requests
    label: Requests at peak
    formula: reports + graphs + checks
    unit: /s
    accept: [0.6, 1.7]
    expected: {junior: 500, senior: 2500, staff: 6250}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's for the average fleet. How big is it in the evening?"}
      - {formula: reports * 500, say: "Those are samples. How many of them travel in one request?"}
  - {id: samples, label: Samples at peak, formula: reports * 500, unit: /s, accept: [0.6, 1.7], expected: {junior: 200000, senior: 1000000, staff: 2500000}}
  - {id: storage, label: Compressed samples for 30 days, formula: servers * 500 * 8640 * 30 * 2 B, unit: TB, accept: [0.3, 3], expected: {junior: 0.518, senior: 2.59, staff: 6.48}}
counted: [requests, samples, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 1s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: samples, percentile: 99, under: 10s}
  cost: {under: budget, per: month}

flawed: [storage-hangs, everyone-looks]

deepDives:
  - id: storage-hangs
    when: storage stopped responding
    ask: The disk cluster hangs, and every database and object store hangs with it. Reports keep coming. What still works?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {component: history, also: storage or index, set: {servers: 0}}
    missed: "{result} Which of reports, rule checks and graphs wait for storage? A graph may go without it after a timeout."
    strong: Put reports in a queue, and give it two independent readers. One keeps the last hour in memory for rules and graphs, and the other writes history. Graphs stop waiting for history, and say that it's missing.
  - id: everyone-looks
    when: everyone opened their dashboards
    ask: Our site goes down. People open {panels} more graphs, and each refreshes every 5 seconds. What happens to the monitoring?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: queries, add: panels, of: graph}
    missed: "{result} How many of those queries reach storage, and can the service in front of it keep up?"
    strong: Cache query results for a few seconds, since everyone asks the same questions, and size the query service for the crowd. Check rules on machines of their own.
  - id: growth
    ask: The fleet grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide what each part can handle by its share of the requests, and take the lowest result. Most requests are reports, so look at the write path first.
  - id: cardinality
    ask: Someone adds the user's ID as a label to a request counter. What happens?
    predict: [{measure: words}]
    strong: Each combination of labels is its own series, with its own memory and index entries, so one metric becomes millions. Limit each team's active series, reject only the new ones, and tell the owner.
  - id: silence
    ask: Your rule checker crashes at 3 a.m. Who notices?
    predict: [{measure: words}]
    strong: Nobody, unless silence pages someone. Run two checkers and deduplicate their alerts. Send one always-firing alert through the whole path to an outside service, which pages when it stops arriving.
  - id: year
    levels: [senior, staff]
    ask: Someone graphs a year of p99 latency across a thousand servers. What do you read, and is the result right?
    predict: [{measure: words}]
    strong: Read hourly rollups, not raw samples. Percentiles can't be averaged, so store histogram buckets, add them up across servers and time, and compute the p99 last.

answers:
  api:
    - POST /reports with samples, each with a name, labels, a timestamp and a value
    - GET /query with an expression, a time range and a step; the response says whether it's partial
    - PUT /rules/ID with an expression, how long it must hold, and whom to page
  data:
    - series (id, name, labels), with an inverted index from each label value to series IDs
    - chunks (series, start, compressed samples), partitioned by time so that old data is dropped whole
    - rollups (series, hour, min, max, sum, count)
  tradeOffs:
    - The last hour exists twice, so that alerts don't depend on storage.
    - Graphs can be 10 seconds old, so that a crowd costs little more than one viewer.
    - A series limit drops a team's new metrics, but protects everyone else's.
