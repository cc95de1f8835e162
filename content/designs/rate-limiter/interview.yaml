title: Design a rate limiter
problem: Customers pay for a certain number of API calls per minute. Before our API servers do any work, they ask you whether a call is allowed.
opening: We need a rate limiter for our API. What would you like to know?
minutes: 45
system: rate-limiter                    # the running system to break afterward

# Per day, except customers, limit (calls per customer and minute), peak (times the average) and budget.
scale:
  junior:
    values: {calls: 10000000, customers: 5000, limit: 1000, peak: 3, budget: 3000}
  senior:
    values: {calls: 200000000, customers: 100000, limit: 1000, peak: 3, budget: 4000}
    full: {calls: 30000000000, customers: 5000000}
  staff:                                # one region, carrying everything after the other is lost
    values: {calls: 2000000000, customers: 1000000, limit: 1000, peak: 3, budget: 20000}
    full: {calls: 100000000000, customers: 15000000}
varies: [calls, customers]
parts: [{kind: service, takes: 1}, {kind: database, takes: 10}, {kind: cache, hits: 0.99}, {kind: memory, hits: 0.99}]

given: [customers' plans and keys]
requests:
  - id: check
    rate: requests
    writes: true
    needs:
      - says: All servers count a customer's calls together
        path: [service, cache or database]
        timing: optional
        missing: Your design doesn't count calls.
        hint: For every call, a service has to ask a store that all servers share, such as a cache, and give it time to answer.
      - says: The limiter knows each customer's plan
        path: [service, database]
        timing: later
        share: 0.00001
        costs: unknown-keys
        missing: Your design doesn't know the plans.
        hint: Plans are in a database. The limiter has to get them from there, on a miss or in the background.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - What is the limiter responsible for?
      - Do we handle authentication or billing?
      - Do we log in customers, too?
      - Do we send bills for extra calls?
      - What's in scope?
    answer: Only decide whether a call is allowed. Logins and billing are somebody else's job.
    confirmed: Decide whether a call is allowed
    shows: {drawn: [billing service, billing, login service, user service, dashboard]}
  - id: calls
    essential: true
    asks:
      - How many requests do we get?
      - What throughput do we need?
      - How much traffic does the API get?
      - How many API calls per day?
      - What's the QPS?
      - How much traffic is there?
    answer: "{calls} calls a day."
    confirmed: "{calls} calls a day"
  - id: customers
    essential: true
    asks:
      - How many customers do we have?
      - How many distinct clients do we track?
      - Do we limit by API key, by user, or by IP address?
      - How many users are there?
      - How many API keys are there?
      - How many clients do we count?
    answer: "{customers} customers, each with an API key."
    confirmed: "{customers} customers, each with an API key"
  - id: limit
    essential: true
    asks:
      - What's the rate limit?
      - What's a customer's quota?
      - How long is the window?
      - How many calls can a customer make?
      - Is the limit per second or per minute?
      - What's the limit per user?
    answer: Most plans allow {limit} calls a minute.
    confirmed: "{limit} calls a minute"
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: On weekday mornings, traffic is 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: accuracy
    asks:
      - Is the limit strict?
      - Is an approximate count good enough?
      - Is it a hard limit or a soft one?
      - What if a few calls too many get through?
      - Does it have to be exact?
      - Can a customer go slightly over the limit?
      - How accurate do the counts have to be?
    answer: A few percent over the limit is fine. Ten times the limit isn't.
    confirmed: A few percent over the limit is fine
    shows: {estimate: leak}
  - id: bursts
    asks:
      - Are bursts allowed?
      - May a customer spend the whole quota at once?
      - Do we have to smooth out a customer's calls?
      - Can customers send bursts?
      - Do calls have to be spread over the minute?
      - Should we smooth out the traffic?
    answer: Bursts are fine. A customer may use a whole minute's quota at once.
    confirmed: Bursts are fine
  - id: latency
    asks:
      - What latency do we need?
      - How much time may a check add to each call?
      - How quickly do we have to decide?
      - What overhead is acceptable?
      - How much latency can we add?
      - What's the p99 target?
      - How fast should a decision be?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of decisions should take less than 20 ms. Every call waits for us.
    confirmed: 99% of decisions take under 20 ms
    shows: {objective: latency}
  - id: failures
    asks:
      - Do we fail open or closed?
      - Do we let calls through if the counter store fails?
      - Does the limiter have to be highly available?
      - What should happen when the limiter is down?
      - What availability do we need?
      - How many errors can we tolerate?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 decision in 1,000 may fail. If you can't count, let the call through.
    confirmed: Under 0.1% fail; if in doubt, let it through
    shows: {dive: counts-hang}
  - id: plans
    asks:
      - How do we know each customer's plan?
      - Do different customers have different limits?
      - How are the rules configured?
      - How soon does a plan change take effect?
      - Do limits change often?
      - Where are the limits stored?
      - Can a customer upgrade?
    answer: Plans are in a database. A change may take a minute to apply.
    confirmed: Plans are in a database; changes may take a minute
    shows: {dive: unknown-keys}
  - id: attacks
    asks:
      - Do people attack the API?
      - Do we have to handle abuse?
      - What if an API key is unknown?
      - What about calls without a valid key?
      - Can we trust the API keys?
      - Is there abuse?
    answer: Attackers constantly send API keys that don't exist.
    confirmed: Attackers send keys that don't exist
    shows: {dive: unknown-keys}
  - id: response
    asks:
      - What happens to requests over the limit?
      - What does a throttled client get back?
      - Do we send a Retry-After header?
      - Do we reject or queue extra calls?
      - Which status code do we send?
      - Do customers see how many calls are left?
    answer: Reject calls over the limit, and say when to try again.
    confirmed: Reject extra calls, and say when to try again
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
      - Is this a global API?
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
  - id: requests
    label: Decisions at peak
    formula: calls / 86400 * peak
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 347, senior: 6944, staff: 69444}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the morning?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
      - {formula: customers * limit / 60, say: "That's if everyone used their whole limit. Few do. How many calls do we really get?"}
  - {id: memory, label: Memory for one counter per customer, formula: customers * 100 B, unit: MB, accept: [0.1, 5], expected: {junior: 0.5, senior: 10, staff: 100}}   # key, count, time, and overhead
  - {id: log, label: Memory for a timestamp per call, formula: customers * limit * 8 B, unit: MB, accept: [0.3, 5], expected: {junior: 40, senior: 800, staff: 8000}}   # if everyone is at the limit
  - {id: leak, label: Calls per minute that a customer gets through if 10 servers count separately, formula: limit * 10, unit: calls, accept: [0.9, 1.1], expected: {junior: 10000, senior: 10000, staff: 10000}}
counted: [requests, memory, log]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: decisions, percentile: 99, under: 20ms}
  errors: {of: decisions, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [unknown-keys, counts-hang]

deepDives:
  - id: counts-hang
    when: the counter store hung
    ask: The store with all the counters hangs. What happens to our customers' calls?
    predict: [{measure: errors, ask: "How many decisions fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: counts, set: {servers: 0}}
    missed: "{result} What's worse, too many calls or none?"
    strong: Wait 5 ms for the counter, then fail open and let the call through. Each server can also count locally for a while, against its share of the limit.
  - id: unknown-keys
    when: an attacker made up API keys
    ask: An attacker sends a new, made-up API key with every call. What do our real customers notice?
    predict: [{measure: errors, ask: "How many decisions fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: plans, also: cache, set: {hits: 0}}
    missed: "{result} How could you recognize a made-up key without asking the database?"
    strong: All the plans fit in memory. Keep a copy on each server, update it in the background, and reject unknown keys right away.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many calls a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: race
    ask: Two servers read that a customer has one call left. What goes wrong, and how do you prevent it?
    predict: [{measure: words}]
    strong: Both let a call through. Increment first and check the result, or do both in one script, so that the check and the update are atomic.
  - id: window-edge
    ask: "A customer sends {limit} calls at 11:59:59, and {limit} more at 12:00:00. Do you let them all through?"
    predict: [{measure: words}]
    strong: A fixed window resets at 12:00:00 and lets twice the limit through. A sliding window doesn't, and two counters per customer are enough for it.
  - id: lost-region
    levels: [staff]
    ask: We lose a region on Monday morning. What happens in the other one?
    predict: [{measure: errors, ask: "How many decisions fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - "POST /check with the API key returns whether the call is allowed, how many are left, and when to try again"
    - The API returns 429 with a Retry-After header if the call is rejected
  data:
    - counts, customer and minute → number of calls; deleted after two minutes
    - plans (customer, API key, limit), in the database and in each server's memory
  tradeOffs:
    - A central counter is accurate, but adds latency to every call.
    - Customers can go over the limit while the store is down.
    - A token bucket allows bursts with two numbers per customer. A log of calls is exact, but needs far more memory.
