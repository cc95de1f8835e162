title: Design a job scheduler
problem: Other teams ask us to run their jobs, once or on a schedule. We start each run on time, and show them how it went.
opening: Let's design a job scheduler for the whole company. What are your questions?
minutes: 45

# runs is the time-critical runs per day, peak is times the average, and midnight is the flexible runs that are due at once.
scale:
  junior:
    values: {runs: 15000000, peak: 3, midnight: 100000, budget: 5000}
  senior:
    values: {runs: 30000000, peak: 3, midnight: 200000, budget: 5500}
    full: {runs: 300000000, midnight: 2000000}
  staff:
    values: {runs: 60000000, peak: 3, midnight: 400000, budget: 7000}
    full: {runs: 800000000, midnight: 5000000}
varies: [runs]
parts: [{kind: external, takes: 300, effect: runs a job}, {kind: worker, takes: 20}]

given: [owners and their endpoints]
requests:
  - id: status
    rate: lookups
    readsFrom: [urgent, flexible]
    needs:
      - says: Owners can see their runs
        path: [service, database]
        missing: Nobody can see how a run went.
        hint: For every status request, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: schedule
    rate: changes
    writes: true
    needs:
      - says: A schedule is stored
        path: [service, database]
        timing: stored
        missing: A restart would forget every schedule.
        hint: A service has to save every new or changed schedule in a database.
  - id: urgent
    rate: urgent
    writes: true
    needs:
      - says: An urgent run is recorded
        path: [service, database]
        timing: stored
        missing: A crash would lose runs without a trace.
        hint: A timer sends each run as a request when it's due. A service has to record it in a database.
      - says: An urgent run reaches its owner's service
        path: [service, external]
        timing: later
        missing: Urgent jobs never run.
        hint: A service or a worker has to call the owner's service. Draw it as an external service. A timeout has to be at least 600 ms.
  - id: flexible
    rate: flexible
    writes: true
    needs:
      - says: A flexible run is recorded
        path: [service, database]
        timing: stored
        missing: A crash would lose runs without a trace.
        hint: A timer sends each flexible run as a request, too. A service has to record it in a database.
      - says: A flexible run reaches its owner's service
        path: [service, external]
        timing: later
        missing: Flexible jobs never run.
        hint: A service or a worker has to call the owner's service for flexible runs, too.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What is a job?
      - Do we run the jobs' code ourselves?
      - Can jobs depend on each other?
      - Do we support cron expressions?
      - How long does a job take?
    answer: A job is a call to its owner's service, once or on a cron schedule, and takes 300 ms on average. Owners create, change and cancel jobs, and look up runs. Skip dependencies between jobs.
    confirmed: A job is a 300 ms call to its owner's service, once or on a schedule
    shows: {drawn: [search index, WebSocket gateway]}
  - id: runs
    essential: true
    asks:
      - How many jobs run per day?
      - What scale should I plan for?
      - How many runs per second?
      - How many executions do we handle?
      - Are there different kinds of jobs?
    answer: "We have {runs} urgent runs a day, such as releasing a held seat. For every ten of those, there's one flexible run, such as a report."
    confirmed: "{runs} urgent runs a day, plus 10% flexible ones"
  - id: calls
    essential: true
    asks:
      - How often do owners check a run's status?
      - How often are jobs created or changed?
      - What's the ratio of reads to writes?
      - How much API traffic do we get?
      - How many new schedules do we get?
    answer: For every ten urgent runs, owners create or change five schedules, and make four status requests.
    confirmed: 5 schedule changes and 4 status requests per 10 urgent runs
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: The busiest hour has 3 times the average traffic.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: history
    asks:
      - How long do we keep the history?
      - What's the retention period?
      - How big is a run's record?
      - Do we store a job's output?
      - How much data do we store?
    answer: Keep each run for 30 days. With its attempts and a short result, that's about 1 KB.
    confirmed: 1 KB per run, for 30 days
    shows: {estimate: storage}
  - id: latency
    asks:
      - How punctual do jobs have to be?
      - How late can a job start?
      - What's our latency target?
      - How precise is the schedule?
      - What p99 do we need?
      - What are the non-functional requirements?
    answer: Apart from the nightly rush, 99% of runs of either kind should finish within 10 seconds of their scheduled time. Our own service should accept a run, or answer an owner, within 500 ms.
    confirmed: 99% of runs finish within 10 seconds; responses take under 500 ms
    shows: {objective: latency}
  - id: silence
    asks:
      - What if a job hangs or times out?
      - Can a job run twice?
      - Do we need exactly-once execution?
      - Are jobs idempotent?
      - Should we retry failed jobs?
      - Is it OK to skip a run?
      - What error rate is acceptable?
      - What availability do we need?
    answer: While owners deploy, some of their servers freeze for many seconds, and then carry on. Runs still have to finish on time, and none may be skipped or take effect twice. An owner's servers apply each idempotency key once. At most 1 request in 1,000 may fail.
    confirmed: Calls can freeze and finish later; never skip or repeat a run; owners honor idempotency keys
    shows: {dive: silent-calls}
  - id: midnight
    asks:
      - Are many jobs due at the same time?
      - What happens at midnight?
      - Are there sudden bursts?
      - Can some jobs start late?
      - Do jobs have priorities?
      - Is the load skewed?
    answer: "At midnight UTC, which is in our busiest hour, {midnight} flexible runs are due at once. Those may take an hour. Urgent runs can't wait for them."
    confirmed: "{midnight} flexible runs at midnight, which may take an hour"
    shows: {dive: midnight}
  - id: missed
    asks:
      - What happens to runs that we missed?
      - Do we catch up after downtime?
      - Can two runs of the same job overlap?
      - Do schedules have time zones?
      - What about daylight saving time?
    answer: That depends on the job, so let its owner choose. Some need every run, and some only the latest. Schedules are in the owner's time zone.
    confirmed: Owners choose how to catch up; schedules have time zones
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month. Owners pay for their own services."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: urgent, label: Urgent runs at peak, formula: runs / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 521, senior: 1042, staff: 2083}}
  - {id: flexible, label: Flexible runs at peak, formula: urgent / 10, unit: /s, accept: [0.5, 2], expected: {junior: 52.1, senior: 104, staff: 208}}
  - {id: changes, label: Schedule changes at peak, formula: urgent * 0.5, unit: /s, accept: [0.5, 2], expected: {junior: 260, senior: 521, staff: 1042}}
  - {id: lookups, label: Status requests at peak, formula: urgent * 0.4, unit: /s, accept: [0.5, 2], expected: {junior: 208, senior: 417, staff: 833}}
  - id: requests
    label: Runs and API requests at peak
    formula: urgent + flexible + changes + lookups
    unit: /s
    accept: [0.6, 2]
    expected: {junior: 1042, senior: 2083, staff: 4167}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the busiest hour?"}
      - {formula: urgent, say: "Those are the urgent runs. What else reaches your service?"}
  - {id: storage, label: History for 30 days, formula: runs * 1.1 * 1 KB * 30, unit: GB, accept: [0.3, 3], expected: {junior: 495, senior: 990, staff: 1980}}
counted: [requests, urgent, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: runs, percentile: 99, under: 10s}
  cost: {under: budget, per: month}

flawed: [silent-calls, midnight]

deepDives:
  - id: silent-calls
    when: some calls to jobs went silent
    ask: For 20 seconds, 15% of calls land on a frozen server. They go silent for 15 seconds on average, and then finish their job. Other servers are fine, and runs of both kinds still have 10 seconds. What happens?
    predict: [{measure: freshness, ask: "How long do the slowest runs take?", unit: s, within: 2x}, {measure: twice, ask: "Averaged over 40 seconds, how many runs a second take effect twice?", unit: /s, within: 3x}]
    event: {component: owners, set: {slower: 50}, share: 0.15, lasts: 20s}
    missed: "{result} You can't tell a dead server from a slow one. How long do you wait, how often do you try, and what makes another attempt safe?"
    strong: Stop waiting after about 3 seconds, and try again on another server. Every attempt carries the run's ID as its idempotency key, so a server that wakes up later changes nothing.
  - id: midnight
    when: the nightly jobs came due
    ask: It's midnight, and {midnight} flexible runs are due in the same second. What happens to an urgent run that's due a second later?
    predict: [{measure: freshness, ask: "How long until it's finished?", unit: s, within: 2x}]
    event: {component: nightly, add: midnight, of: flexible, bulk: true}
    missed: "{result} Which runs can wait? Send them to workers of their own, which set their pace."
    strong: Give flexible runs their own queue and workers, and spread their start times over the hour. Urgent runs never wait behind them, and the database sees a steady rate.
  - id: growth
    ask: Ten times as many teams start using it. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Compare each part's capacity with the calls that it gets, counting every database write that a run needs. The busiest part breaks first. Workers are easy to add, but the database has to be sharded by job.
  - id: two-timers
    ask: You run two copies of the timer, in case one dies. Both see that the same job is due. How many runs start?
    predict: [{measure: words}]
    strong: One. A run is unique by job and scheduled time, and the transaction that inserts it also advances the job's next time. A leader alone isn't enough, because a paused leader can wake up and carry on.
  - id: downtime
    ask: The scheduler was down for an hour. What happens to the runs that it missed?
    predict: [{measure: words}]
    strong: Their due times are still in the database, so a query for everything overdue finds them. Each job's policy says whether to run all of them or only the latest. Release the backlog at a limited rate, with urgent runs first.
  - id: lease
    levels: [senior, staff]
    ask: One of our workers claims a run, and goes silent. Another takes over. Then the first one comes back, and reports a failure. What do you record?
    predict: [{measure: words}]
    strong: Nothing. Each claim is a lease with an increasing attempt number, and an update only applies if that number is still the current one.

answers:
  api:
    - PUT /jobs/ID with a time or a cron schedule, a time zone, a target, a priority and a policy for missed runs
    - GET /jobs/ID/runs returns each run's status and attempts; DELETE /jobs/ID cancels future runs
  data:
    - jobs (id, owner, schedule, zone, target, lane, next_due), with an index on lane and next_due
    - runs (job, scheduled_for, status, attempt, lease_until, result), unique (job, scheduled_for), partitioned by day
  tradeOffs:
    - We call at least once, so owners have to honor an idempotency key.
    - A short timeout recovers sooner, but repeats more calls that were only slow.
    - Nightly jobs start up to an hour late, so that urgent ones are on time.
