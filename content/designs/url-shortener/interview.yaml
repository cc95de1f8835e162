title: Design a URL shortener
aliases: [TinyURL, Bitly]
problem: People paste a long link and get a short one. Anyone who opens the short link ends up at the long one.
opening: Let's build a URL shortener. How do you want to begin?
minutes: 45
system: url-shortener                   # the running system to break afterward

# Per day, except clicks (for each link), peak (times the average) and budget.
scale:
  junior:
    values: {links: 100000, clicks: 100, peak: 2, budget: 5000}
  senior:
    values: {links: 3000000, clicks: 100, peak: 2, budget: 5000}
  staff:                                # one region, carrying everything after the other is lost
    values: {links: 30000000, clicks: 100, peak: 2, budget: 40000}
varies: [links]
parts: [{kind: worker, takes: 1}]

given: [users]
requests:
  - id: click
    rate: redirects
    readsFrom: [create]
    needs:
      - says: A click finds its link
        path: [service, database or storage]
        missing: Your design can't look up the links.
        hint: For every click, a service has to wait for a database or storage, or for a cache that calls one on a miss.
  - id: create
    rate: creating
    writes: true
    needs:
      - says: A new link is stored
        path: [service, database or storage]
        timing: stored
        missing: Your design doesn't store new links.
        hint: A service has to save every new link in a database or storage.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - What should the service be able to do?
      - Do people have accounts?
      - Do users need to log in?
      - Do we need a dashboard?
      - Do we need analytics on clicks?
      - Do we track clicks?
      - What's in scope?
      - What are the core features we need?
    answer: Creating a short link and opening it. Count the clicks, but skip accounts and dashboards.
    confirmed: Create links, open them, count clicks
    shows: {drawn: [search index, notification service, user service]}
  - id: links
    essential: true
    asks:
      - How many links do people create?
      - How many new URLs do we shorten?
      - How many writes per second?
      - How many links a day?
      - How many users do we have?
      - How many new URLs per day?
      - What's the expected QPS?
      - What's the write volume?
      - What scale are we designing for?
      - How many daily active users do we have?
    answer: "{links} new links a day."
    confirmed: "{links} new links a day"
  - id: clicks
    essential: true
    asks:
      - How often does each link get clicked?
      - How many redirects per day?
      - Is it read-heavy?
      - How many clicks per link?
      - What's the ratio of reads to writes?
      - How many redirects do we serve?
      - How read-heavy is it?
    answer: Each link gets about 100 clicks.
    confirmed: About 100 clicks per link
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
    answer: In the busiest hour, traffic is twice the average.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: retention
    asks:
      - How long do links live?
      - Is a link permanent?
      - Can people set an expiration date?
      - Do links expire?
      - Do links ever expire?
      - Do we keep links forever?
      - Can we delete old links?
      - Do we need to support deleting links?
      - How many years of data should I plan for?
    answer: Links work for five years, unless their creator chose an earlier date.
    confirmed: Links work for 5 years
    shows: {estimate: storage}
  - id: size
    asks:
      - How long are the URLs?
      - How much storage does a link take?
      - How long can the original URL be?
      - How big is one record?
      - How big is one link?
      - How big is one link record?
      - What do we store with each link?
      - How much space does a link take?
    answer: Figure 500 bytes for a link, including metadata.
    confirmed: 500 bytes per link
    shows: {estimate: storage}
  - id: code
    asks:
      - How short does the code have to be?
      - How long should the short URL be?
      - Is the code alphanumeric?
      - Which characters can we use?
      - How many characters in the short link?
      - How long should the short code be?
      - Can people type it?
    answer: A code has at most 7 characters. Letters and digits are fine.
    confirmed: Codes have up to 7 letters and digits
    shows: {estimate: codes}
  - id: guessing
    asks:
      - Can people guess other links?
      - Can codes be sequential?
      - Should codes be hard to guess?
      - Are links private?
      - Is it OK if codes are sequential?
      - Do we care if someone scrapes all links?
      - Should short codes be unguessable?
      - Do codes have to be unpredictable?
    answer: Nobody should be able to guess the next code.
    confirmed: Codes can't be guessed
  - id: alias
    asks:
      - Can people choose their own code?
      - Can users name their own short URL?
      - Do we support custom aliases?
      - What about vanity URLs?
      - Can I pick the short name?
    answer: People can choose their own code if nobody has taken it.
    confirmed: People can choose an unused code
  - id: latency
    asks:
      - How fast should a redirect be?
      - What's our latency target?
      - Is there an SLA on latency?
      - Is there an SLO for redirects?
      - What p99 do we need?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What latency do we need?
      - What are the non-functional requirements?
    answer: 99% of redirects should take less than 50 ms on our side.
    confirmed: 99% of redirects take under 50 ms
    shows: {objective: latency}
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
    answer: At most 1 click in 1,000 may fail, even when we lose the cache. Creating links can wait a minute.
    confirmed: Under 0.1% of clicks fail, even without the cache
    shows: {dive: dead-cache}
  - id: hot
    asks:
      - Can a single link go viral?
      - Do a few popular links get most of the traffic?
      - Does one link go viral?
      - Are clicks spread evenly over links?
      - What's the most popular link?
      - Do we have hot keys?
      - Can a link become very popular?
      - Are there hot links?
    answer: Sometimes one link gets half of all clicks for an hour.
    confirmed: One link can get half of all clicks
    shows: {dive: hot-link}
  - id: editing
    asks:
      - Can links be edited or deleted?
      - Can the owner take a link down?
      - Are links immutable?
      - Can people edit a link?
      - Can the target of a link change?
    answer: Nobody can edit a link. It only goes away when it expires.
    confirmed: Links never change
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
    answer: "${budget} a month for servers."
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
  - id: counts
    asks:
      - Do click counts have to be exact?
      - Do analytics have to be up to the second?
      - Does a new link have to work immediately?
      - Can click counts be eventually consistent?
      - Can the click count lag behind?
      - Is it OK if a count is a few minutes behind?
      - Is eventual consistency acceptable?
      - Do we need strong consistency?
    answer: Click counts may be a few minutes behind. A new link has to work right away.
    confirmed: Click counts may lag
  - id: abuse
    asks:
      - Do we need to block malicious URLs?
      - Do we scan for harmful sites?
      - Do we have to prevent abuse?
      - What about spam or phishing?
    answer: Another team handles abuse. Leave it out.
    confirmed: No spam filter
  - id: duplicates
    asks:
      - Does the same long URL always get the same code?
      - Does shortening a URL again return the existing code?
      - What if the same URL is submitted twice?
      - Do we deduplicate URLs?
    answer: You don't have to deduplicate. The same URL may get a new code each time.
    confirmed: The same URL may get several codes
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
  - {id: redirects, label: Redirects at peak, formula: links * clicks / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 231, senior: 6944, staff: 69444}}
  - {id: creating, label: New links at peak, formula: links / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 2.31, senior: 69.4, staff: 694}}
  - id: requests
    label: Requests at peak
    formula: redirects + creating
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 234, senior: 7014, staff: 70139}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the busiest hour?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
  - {id: storage, label: Storage for 5 years, formula: links * 500 B * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 0.0913, senior: 2.74, staff: 27.4}}
  - {id: codes, label: Codes used in 5 years, formula: links * 1825, unit: codes, accept: [0.3, 3], expected: {junior: 182500000, senior: 5475000000, staff: 54750000000}}
  - {id: cache, label: "Cache for a fifth of last month's links", formula: links * 30 * 0.2 * 500 B, unit: GB, accept: [0.3, 3], expected: {junior: 0.3, senior: 9, staff: 90}}
counted: [requests, storage, codes]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: redirects, percentile: 99, under: 50ms}
  errors: {of: requests, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [dead-cache, hot-link]

deepDives:
  - id: dead-cache
    when: the cache died
    ask: The cache dies. What happens to the redirects?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: cache, set: {hits: 0, errors: 1}}
    missed: "{result} What's the smallest change that fixes it?"
    strong: Nearly every click now reaches the database. Multiply clicks per second by the time a lookup takes, and you know how many connections you need.
  - id: hot-link
    when: one link got half of all clicks
    ask: One link goes viral and gets half of all clicks. It lives on a single machine of your cache, or of your database if you have no cache. What happens?
    predict: [{measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: cache, set: {servers: 1}, share: 0.5}
    missed: "{result} How do you keep one link off that machine?"
    strong: Keep the most popular links in every web server's memory for a few seconds. Then a viral link hardly reaches that machine.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: collisions
    ask: Two servers create a link at the same moment. Why don't they get the same code?
    predict: [{measure: words}]
    strong: Give each server a block of numbers, and scramble them so that nobody can guess the next one. Or generate random codes and let a unique constraint reject the rare duplicate.
  - id: lost-region
    levels: [staff]
    ask: We lose a region during the busiest hour. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - POST /links with the URL, and optionally a code and an expiry date; 409 if the code is taken
    - GET /CODE returns 302 with the URL, 404 if there's no such link, 410 if it has expired
  data:
    - links (code, url, created, expires), primary key code
    - clicks (code, hour, count), added up from the queue
  tradeOffs:
    - Random codes can collide, but nobody can guess them. Sequential codes never collide, but they're easy to guess.
    - A 302 makes browsers come back, so we can count clicks. A 301 would save us that traffic.
    - Click counts are a few seconds behind, and the database is mostly idle until the cache fails.
