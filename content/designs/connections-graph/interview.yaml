title: Design a network of connections
problem: A professional network has 900 million members. For any two of them, we show how many steps apart they are, up to three, and which connections they share.
opening: Let's design the connection graph of a professional network. What would you like to clarify?
minutes: 45

# lookups and connects are per day, peak is times the average, and degree is connections per member.
scale:
  junior:
    values: {lookups: 10000000, connects: 200000, members: 900000000, degree: 200, peak: 3, budget: 7000}
  senior:
    values: {lookups: 50000000, connects: 1000000, members: 900000000, degree: 200, peak: 3, budget: 12000}
  staff:
    values: {lookups: 250000000, connects: 5000000, members: 900000000, degree: 200, peak: 3, budget: 45000}
varies: [lookups, connects]
parts: [{kind: database, takes: 20}, {kind: cache, hits: 0.6}, {kind: memory, hits: 0.05}]

given: [member profiles, blocks]
requests:
  - id: distance
    rate: reads
    readsFrom: [connect]
    needs:
      - says: A lookup reads connections from the graph's shards (one call stands for a batch)
        path: [service, database or index]
        missing: Nobody can see how they're connected.
        hint: For every lookup, a service has to wait for the graph's shards, or for a cache that calls them on a miss. Draw them as a database, or as an index if they're in memory.
  - id: connect
    rate: writes
    writes: true
    needs:
      - says: A new connection is stored
        path: [service, database]
        timing: stored
        missing: Your design loses connections.
        hint: A service has to save every new connection in a database, or put it in a queue that leads to one.
      - says: A new connection reaches the shards that lookups read
        path: [service, database or index]
        timing: later
        readBy: distance
        missing: Lookups never see a new connection.
        hint: Every new connection has to get to the shards that lookups read. If those are replicas, draw an arrow to them that doesn't wait.

facts:
  - id: scope
    asks:
      - What features do we need?
      - Are connections mutual?
      - Do we handle invitations?
      - Do we suggest people you may know?
      - Do we need a feed or search?
      - What's in scope?
    answer: Add or remove a connection, which is always mutual. Look up the distance and shared connections of two members. Skip invitations, suggestions and the feed.
    confirmed: Mutual connections; distance up to 3, and shared connections
    shows: {drawn: [feed service, recommendation service, model server, WebSocket gateway]}
  - id: lookups
    essential: true
    asks:
      - How many lookups do we get per day?
      - What scale should I plan for?
      - How many profiles are viewed?
      - What's the read volume?
      - How many queries per second?
    answer: "{lookups} lookups a day, one for each profile view."
    confirmed: "{lookups} lookups a day"
  - id: connects
    essential: true
    asks:
      - How many new connections are there per day?
      - What's the write volume?
      - How often does the graph change?
      - What's the ratio of reads to writes?
      - How often do members connect?
    answer: "Members add or remove {connects} connections a day."
    confirmed: "{connects} connections change per day"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Weekday mornings reach 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: degree
    asks:
      - How many connections does a member have?
      - What's the average degree?
      - Is there a limit on connections?
      - Are there members with huge networks?
      - How big is the graph?
      - How big is a member ID?
    answer: "{degree} on average, and at most 30,000. A member's ID takes 4 bytes."
    confirmed: "{degree} connections on average, 30,000 at most; 4 bytes per ID"
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does a lookup have to be?
      - What's our latency target?
      - What p99 do we need?
      - How long can the profile page wait?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 200 ms.
    confirmed: 99% of requests take under 200 ms
    shows: {objective: latency}
  - id: stale
    asks:
      - How soon must a new connection show up?
      - Can distances be stale?
      - Is eventual consistency OK?
      - Do members have to see their own writes?
      - What about members who block each other?
    answer: The two members see their own change right away, and a block takes effect at once, too. Everyone else's distances may be an hour old.
    confirmed: Own changes and blocks at once; other distances within an hour
  - id: sessions
    asks:
      - Can we cache a member's network?
      - What hit rate can we expect?
      - How many profiles does someone view in a visit?
      - Do lookups repeat?
      - Can the cache be lost?
      - Is the cache ever flushed?
    answer: People view several profiles in a visit, so a shared cache hits 60% of the time. One server's own memory hits only 5%. A bad release has emptied the cache at peak before.
    confirmed: A shared cache hits 60%, and can be emptied at peak
    shows: {dive: cold-cache}
  - id: shards
    asks:
      - How fast are the shards?
      - How long does a database read take?
      - Can a shard be slow?
      - What about tail latency?
      - Do the shards have replicas?
      - Is it safe to retry a read?
    answer: A batched read takes 20 ms on average. When one replica struggles, 7% of calls take 15 times as long, and we still have to meet our latency target. A retry can go to another replica.
    confirmed: Reads take 20 ms; with a slow replica, 7% take 15 times as long
    shows: {dive: slow-shard}
  - id: failures
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - Can we return partial results?
      - Can we hide the distance if it's slow?
      - Is an approximate answer good enough?
      - What is the distance used for?
    answer: The distance decides who may message whom, so a missing or partial answer counts as a failure. At most 1 request in 200 may fail, even on a bad day.
    confirmed: No partial answers; under 0.5% of requests fail
    shows: {dive: slow-shard}
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: reads, label: Lookups at peak, formula: lookups / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 347, senior: 1736, staff: 8681}}
  - {id: writes, label: Changed connections at peak, formula: connects / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 6.94, senior: 34.7, staff: 174}}
  - id: requests
    label: Requests at peak
    formula: reads + writes
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 354, senior: 1771, staff: 8854}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about a weekday morning?"}
  - {id: storage, label: All lists of connections, formula: members * degree * 4 B, unit: GB, accept: [0.3, 3], expected: {junior: 720, senior: 720, staff: 720}}
  - {id: network, label: One member's second-degree connections, formula: degree * degree * 4 B, unit: KB, accept: [0.3, 3], expected: {junior: 160, senior: 160, staff: 160}}
counted: [requests, storage, network]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.5%}
  cost: {under: budget, per: month}

flawed: [cold-cache, slow-shard]

deepDives:
  - id: cold-cache
    when: the cache was emptied
    ask: On a weekday morning, a bad release empties every cache, so each lookup has to rebuild the viewer's network. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: networks, also: memory or cdn, set: {hits: 0}}
    missed: "{result} How many calls reach the shards when every lookup misses?"
    strong: Give the shards enough replicas for a miss on every lookup. Keep each miss cheap, with one batched call per shard, merged on that shard.
  - id: slow-shard
    when: a replica of one shard got slow
    ask: One replica of one shard struggles, so 7% of calls to the graph take 15 times as long. What happens to the p99?
    predict: [{measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}, {measure: errors, ask: "How many requests fail?", unit: "%", within: 5 points}]
    event: {component: shards, also: index, set: {slower: 15}, share: 0.07}
    missed: "{result} How long should a 20 ms call run before you try another replica? Do the shards have room for the slow calls, too?"
    strong: Give up on a call after about 90 ms, and retry it on another replica, twice if necessary. Leave spare capacity, because the abandoned calls keep running.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Count the calls that each part gets per lookup, including cache misses and retries, and divide its capacity by that number. The part with the lowest result breaks first.
  - id: three-steps
    ask: Two members are three steps apart. How do you find that out, and how many lists do you read? What if one of them has 30,000 connections?
    predict: [{measure: words}]
    strong: Search from both ends. Expand one member by two steps, and intersect that set with the other's direct connections. That's about 200 lists instead of 40,000. Expand the member with fewer connections.
  - id: new-edge
    ask: Two members connect. Whose cached networks are now wrong, and what do you do about it?
    predict: [{measure: words}]
    strong: Their own, and those of all their connections. Drop the two members' entries, and always check direct connections and blocks in current data. Let the other entries expire within the hour.
  - id: half-edge
    levels: [senior, staff]
    ask: The two members live on different shards. Your server updates one list, and crashes. Are they connected?
    predict: [{measure: words}]
    strong: One record for the pair decides, and it's committed together with an event. A worker applies that event to both lists until it succeeds. A version keeps a late retry from undoing a removal.

answers:
  api:
    - GET /members/ID/distance returns 1, 2, 3 or “further” for the signed-in viewer, with a page of shared connections
    - PUT and DELETE /connections/ID, both safe to repeat
  data:
    - edges (lower ID, higher ID, state, version), the source of truth
    - member → sorted list of connections, sharded by member, with each connection in both lists
    - A cache of member → sorted second-degree connections, which expires within an hour
  tradeOffs:
    - Other members' distances can be an hour old, so that a new connection doesn't rewrite hundreds of cached sets.
    - Sharding by a hash spreads the load evenly, but a cache miss reads from nearly every shard.
    - Retrying slow calls protects the p99, and needs spare replicas.
