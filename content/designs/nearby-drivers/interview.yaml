title: Design a search for nearby drivers
problem: Drivers' phones keep reporting where they are. Given a point on the map, we return the 20 closest drivers.
opening: Let's design the service that finds nearby drivers. What questions do you have?
minutes: 45

# drivers are online in an average hour; searches are per day; crowd is extra searches in five seconds.
scale:
  junior:
    values: {drivers: 2000, searches: 5000000, peak: 2, crowd: 25000, budget: 5000}
  senior:
    values: {drivers: 12000, searches: 30000000, peak: 2, crowd: 40000, budget: 7000}
    full: {drivers: 100000, searches: 250000000, crowd: 450000}
  staff:
    values: {drivers: 48000, searches: 120000000, peak: 2, crowd: 60000, budget: 14000}
    full: {drivers: 240000, searches: 600000000, crowd: 550000}
varies: [drivers, searches]
parts: [{kind: index, takes: 2}, {kind: worker, takes: 1}, {kind: cache, hits: 0.5}]

given: [driver profiles]
requests:
  - id: search
    rate: searching
    readsFrom: [position]
    needs:
      - says: A search finds the latest positions
        path: [service, index or cache or memory or database]
        missing: Nobody can find a driver.
        hint: For every search, a service has to wait for the store that has the positions, such as a geospatial index or a cache.
      - says: Search works without disks
        path: [service, index or cache or memory]
        timing: later
        costs: disks-stall
        missing: Search stops when the database does.
        hint: Searches need a store that keeps positions in memory, such as a geospatial index or a cache.
  - id: position
    rate: updates
    writes: true
    needs:
      - says: A position becomes searchable
        path: [service, index or cache or memory or database]
        timing: later
        readBy: search
        missing: Your design doesn't know where the drivers are.
        hint: A service or a worker has to put every position into the store that searches read.
      - says: A position becomes searchable without waiting for a disk
        path: [service, index or cache or memory]
        timing: later
        readBy: search
        costs: disks-stall
        missing: Positions go stale when the disks stall.
        hint: Put every position into the store in memory that searches read, before anything waits for a database or storage. To change the order of calls, select an arrow.
      - says: Positions are archived (in batches of 100, that's a share of 1%)
        path: [service, database or storage]
        timing: later
        share: 0.01
        costs: disks-stall
        missing: Analysts get no history.
        hint: Positions also have to reach a database or object storage. To write them in batches of 100, give that arrow a share of 1%.

facts:
  - id: scope
    asks:
      - What features do we need?
      - Do we assign drivers to rides?
      - Do we calculate arrival times?
      - Is it distance by road or in a straight line?
      - Who calls this service?
      - What's in scope?
    answer: Take in positions, archive them, and return the 20 closest free drivers within 5 km, in a straight line. Other teams do matching, arrival times and payments.
    confirmed: Take in and archive positions; find the 20 closest within 5 km
    shows: {drawn: [matching service, matching, payment service, payments, model server]}
  - id: drivers
    essential: true
    asks:
      - How many drivers are there?
      - What scale should I plan for?
      - How large is the fleet?
      - How often do drivers send their location?
      - How many updates do we get?
      - What's the write volume?
    answer: "In the region that you're designing for, {drivers} drivers are online in an average hour. Each sends a position every 4 seconds."
    confirmed: "{drivers} drivers, each reporting every 4 seconds"
  - id: searches
    essential: true
    asks:
      - How many searches do we get?
      - How many riders look for drivers?
      - What's the read volume?
      - How many queries per second?
      - What's the ratio of reads to writes?
    answer: "{searches} searches a day."
    confirmed: "{searches} searches a day"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: At rush hour, we have twice as many drivers and searches as on average.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a position?
      - How many bytes is an update?
      - What does a phone send?
      - Which fields are in a location update?
      - How much data do we keep per driver?
    answer: About 100 bytes, with the driver's ID, coordinates, whether they're free, and a sequence number.
    confirmed: 100 bytes per position
    shows: {estimate: memory}
  - id: latency
    asks:
      - How fast does a search have to be?
      - What's our latency target?
      - What p99 do we need?
      - How soon must a new position be searchable?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 100 ms, and a new position should be searchable within 2 seconds.
    confirmed: 99% of requests in 100 ms; positions searchable in 2 seconds
    shows: {objective: latency}
  - id: age
    asks:
      - How old can a position be?
      - When does a driver count as offline?
      - What if a phone stops reporting?
      - Can we lose a position?
      - Do positions have to be durable?
    answer: Never show a position that's more than 30 seconds old. Losing one is harmless, because the next is on its way.
    confirmed: Hide positions after 30 seconds; losing one is fine
  - id: crowd
    asks:
      - Are there hot spots?
      - What happens when a concert ends?
      - Are searches spread evenly over the map?
      - Are there sudden bursts?
      - Can we cache search results?
      - Do many people search in the same place?
    answer: "When a concert ends, we get {crowd} extra searches every five seconds, all around one stadium. People on the same block may get the same list, up to a second old."
    confirmed: "{crowd} extra searches per 5 seconds at one stadium; lists may be a second old"
    shows: {dive: concert}
  - id: history
    asks:
      - Do we keep a history of positions?
      - Do we need past locations?
      - How long do we keep the data?
      - Does anyone analyze the positions?
      - Can the archive have gaps?
    answer: Analysts want 30 days of positions. You can write them late and in batches, and a gap during an outage is acceptable.
    confirmed: Archive 30 days; batches, delays and gaps are OK
    shows: {dive: disks-stall}
  - id: failures
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - What if the database goes down?
      - How reliable is our storage?
      - What has to survive an outage?
      - Can search depend on a database?
    answer: At most 1 request in 1,000 may fail. Our databases and object storage share disks that sometimes stall for minutes, and live positions and searches have to keep working.
    confirmed: Under 0.1% fail, even while databases and storage hang
    shows: {dive: disks-stall}
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for this region's servers."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: updates, label: Positions at peak, formula: drivers * peak / 4, unit: /s, accept: [0.5, 2], expected: {junior: 1000, senior: 6000, staff: 24000}}
  - {id: searching, label: Searches at peak, formula: searches / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 116, senior: 694, staff: 2778}}
  - id: requests
    label: Requests at peak
    formula: updates + searching
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 1116, senior: 6694, staff: 26778}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about rush hour?"}
      - {formula: searching, say: "That's only the searches. What about the positions?"}
  - {id: memory, label: Memory for the latest positions, formula: drivers * peak * 100 B, unit: MB, accept: [0.3, 5], expected: {junior: 0.4, senior: 2.4, staff: 9.6}}
  - {id: storage, label: Archive for 30 days, formula: drivers * 21600 * 30 * 100 B, unit: GB, accept: [0.3, 3], expected: {junior: 129.6, senior: 778, staff: 3110}}
counted: [requests, memory, storage]

objectives:
  latency: {of: requests, percentile: 99, under: 100ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: positions, percentile: 99, under: 2s}
  cost: {under: budget, per: month}

flawed: [concert, disks-stall]

deepDives:
  - id: concert
    when: a concert ended
    ask: A concert ends, and we get {crowd} extra searches every five seconds. For this run, assume that they spread evenly over your machines. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: grid, add: crowd, of: search}
    missed: "{result} How many searches a second is that, and which parts do they all pass through?"
    strong: Size the search servers for the crowd, and let them reuse a cell's drivers for a second, or give the store enough replicas. Take in positions on separate servers.
  - id: disks-stall
    when: the disks stalled
    ask: The disks stall, so every database and object store hangs. Indexes, caches and queues keep working. Can riders still find drivers?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: archive, also: database, set: {servers: 0}}
    missed: "{result} Which requests wait for a write or read that they don't need?"
    strong: Keep the latest positions only in memory, and archive them in the background. Neither an update nor a search waits for a disk.
  - id: growth
    ask: The fleet and its riders grow tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Compare each part's capacity with the calls that it gets. About nine requests in ten are position updates, so start with the parts that they go through.
  - id: closest
    ask: You've looked in the rider's cell and found 20 drivers. How do you know that they're the closest 20? And what if you found only three?
    predict: [{measure: words}]
    strong: You don't know yet. Add rings of cells until the 20th driver is closer than any cell that you haven't read, or you reach 5 km. Then sort by actual distance.
  - id: lost-shard
    ask: A server that holds positions restarts with empty memory. What do riders see, and how do you get the data back?
    predict: [{measure: words}]
    strong: Every driver reports again within four seconds, so there's nothing to restore. Until then, search a replica, so that an empty server doesn't claim that there are no drivers.
  - id: hot-cell
    levels: [senior, staff]
    ask: In reality, that crowd stands in one cell, which gets half of all searches or more. Does adding shards help?
    predict: [{measure: words}]
    strong: No, a cell lives on one shard however many there are. Copy it, with replicas or a one-second snapshot in each search server. Splitting it helps less, because each search still reads the neighboring cells.

answers:
  api:
    - PUT /drivers/ID/position with coordinates, status and a sequence number; phones never retry it
    - GET /drivers?near=LAT,LNG&limit=20 returns drivers with their distance and the age of each position
  data:
    - In memory, driver → latest position and cell, and cell → its drivers; entries expire after 30 seconds
    - An archive of positions in files by hour, deleted after 30 days
  tradeOffs:
    - A restart loses positions, but they're all back in four seconds.
    - Small cells mean fewer distances to compute, but more cells to read and more moves between them.
    - Reusing a cell's drivers for a second absorbs a crowd, and makes positions a second older.
