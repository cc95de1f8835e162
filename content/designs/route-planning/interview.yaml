title: Design a route planner
problem: Given two points in one country, we return the fastest route by car and its travel time, based on current traffic.
opening: Let's design a route planner. What do you want to know before you start?
minutes: 45

# routes are per day, and peak is times the average. Each of the tiles gets new speeds once a minute.
scale:
  junior:
    values: {routes: 12000000, tiles: 3000, segments: 50000000, peak: 3, budget: 5000}
  senior:
    values: {routes: 60000000, tiles: 3000, segments: 50000000, peak: 3, budget: 7000}
  staff:
    values: {routes: 300000000, tiles: 3000, segments: 50000000, peak: 3, budget: 22000}
varies: [routes]
parts: [{kind: cache, hits: 0.6}, {kind: memory, hits: 0.2}, {kind: external, takes: 60}]

given: [road graph]
requests:
  - id: route
    rate: routing
    readsFrom: [notice]
    needs:
      - says: A route is searched in the road graph (draw the routing engine as a search index)
        path: [service, index]
        missing: Nothing searches the road graph.
        hint: For every route, a service has to wait for a routing engine, or for a cache that calls one on a miss. Draw the engine, which holds the graph in memory, as a search index.
  - id: notice
    rate: notices
    writes: true
    needs:
      - says: After a traffic notice, we fetch that tile's speeds
        path: [service, external]
        timing: later
        missing: Your design never learns about traffic.
        hint: For every notice, a service or a worker has to call the traffic provider. Draw it as an external service.
      - says: New speeds are saved for the routing engine
        path: [service, index or cache or storage or database]
        timing: later
        missing: Routes ignore the traffic.
        hint: For every notice, a service or a worker has to pass the speeds to the routing engine, or to a store that it loads them from.

facts:
  - id: scope
    asks:
      - What features do we need?
      - Do we support walking or transit?
      - Do we draw the map?
      - Do we look up addresses?
      - Can a route have several stops?
      - What's in scope?
    answer: Driving routes between two coordinates, leaving now, with a travel time. Skip map images, address search and other ways to travel.
    confirmed: The fastest driving route between two points, leaving now
    shows: {drawn: [geocoder, geocoding service, tile server, WebSocket gateway]}
  - id: routes
    essential: true
    asks:
      - How many routes do we calculate per day?
      - What scale should I plan for?
      - How many requests per second?
      - How many drivers use it?
      - What's the read volume?
    answer: "{routes} requests a day, including drivers who check their route on the way."
    confirmed: "{routes} route requests a day"
  - id: traffic
    essential: true
    asks:
      - Where does traffic data come from?
      - How often does traffic change?
      - Do we collect GPS data ourselves?
      - How many traffic updates do we get?
      - How do we hear about closures?
    answer: "A provider divides the country into {tiles} tiles. Once a minute for each tile, it sends us a notice, and we fetch that tile's speeds and closures."
    confirmed: "{tiles} tiles; a notice for each every minute, then we fetch its speeds"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Are requests even throughout the day?
      - What about rush hour?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: Rush hour brings 3 times the average number of route requests.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: graph
    asks:
      - How big is the road network?
      - How many roads are there?
      - Does the graph fit in memory?
      - How much data is there per road?
      - How often does the map change?
    answer: "{segments} road segments, at 100 bytes each with everything you precompute. A machine has 64 GB. We get a new map every week."
    confirmed: "{segments} segments, 100 bytes each; a new map weekly"
    shows: {estimate: memory}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - How soon must routes avoid a closed road?
      - How fresh do speeds have to be?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 400 ms. New speeds and closures should normally affect routes within a minute.
    confirmed: 99% of requests in 400 ms; traffic applies within a minute
    shows: {objective: latency}
  - id: repeats
    asks:
      - Can we cache routes?
      - Do people ask for the same routes?
      - What hit rate can we expect?
      - Are some trips more popular?
      - Can we serve a stale route?
    answer: Six requests in ten can reuse a route from the last 30 seconds, mostly the driver's own. But we must never reuse a route over a road that we know is closed.
    confirmed: 60% can reuse a recent route, but never over a closed road
    shows: {dive: closures}
  - id: storms
    asks:
      - How many roads can close at once?
      - What happens in a storm?
      - Can many routes become invalid together?
      - What if a major highway closes?
      - Do we have to survive an empty cache?
    answer: A storm can close so many main roads at rush hour that every saved route becomes useless. We still have to answer everyone on time.
    confirmed: A storm can invalidate every saved route at peak
    shows: {dive: closures}
  - id: provider
    asks:
      - How reliable is the traffic provider?
      - What if traffic data is unavailable?
      - How fast is the traffic service?
      - Can we route without live traffic?
      - Can we fall back to historical speeds?
      - Does the provider retry its notices?
    answer: A fetch takes 60 ms, but sometimes hangs for an hour. Typical speeds are good enough until it's back. Notices keep coming, and we must acknowledge them, or the provider unsubscribes us.
    confirmed: Fetches can hang; use typical speeds, and keep acknowledging notices
    shows: {dive: traffic-hangs}
  - id: failures
    asks:
      - What availability do we need?
      - What error rate is acceptable?
      - How many requests may fail?
      - What uptime do we need?
      - Can we reject requests under load?
    answer: At most 1 request in 1,000 may fail, counting both routes and notices.
    confirmed: Under 0.1% of requests fail
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Traffic data is paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: routing, label: Routes at peak, formula: routes / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 417, senior: 2083, staff: 10417}}
  - {id: notices, label: Traffic notices, formula: tiles / 60, unit: /s, accept: [0.5, 2], expected: {junior: 50, senior: 50, staff: 50}}
  - id: requests
    label: Requests at peak
    formula: routing + notices
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 467, senior: 2133, staff: 10467}
    load: true
    slips:
      - {id: average, formula: routing / peak + notices, say: "That's the average. What about rush hour?"}
  - {id: memory, label: Size of the road graph, formula: segments * 100 B, unit: GB, accept: [0.3, 3], expected: {junior: 5, senior: 5, staff: 5}}
counted: [requests, notices, memory]

objectives:
  latency: {of: requests, percentile: 99, under: 400ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: notices, percentile: 99, under: 60s}
  cost: {under: budget, per: month}

flawed: [closures, traffic-hangs]

deepDives:
  - id: closures
    when: a storm made every saved route useless
    ask: At rush hour, a storm closes bridges and highways, and none of the saved routes can be used. What happens to drivers who need a new one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: saved, also: memory or cdn, set: {hits: 0}}
    missed: "{result} How many routes a second can your engines compute from scratch?"
    strong: Run enough engines to compute every route from scratch. Each holds the whole graph, so you only add replicas. Invalidating selectively helps with one closure, but not with a storm.
  - id: traffic-hangs
    when: the traffic provider hung
    ask: The traffic provider still sends notices, but every fetch hangs. What do drivers get?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: provider, set: {servers: 0}}
    missed: "{result} Does a route or a notice have to wait for that call?"
    strong: Acknowledge each notice, fetch in the background, and load the speeds into the engines. Routes use what's there. Old speeds fade to the typical ones for that hour, and known closures stay closed.
  - id: growth
    ask: Requests grow tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the share of requests that reach it, and take the lowest result. If it's the routing engines, add replicas, since each one holds the whole graph.
  - id: long-trip
    ask: For a trip across the country, Dijkstra's algorithm visits millions of intersections. How do you get that down to 20 ms?
    predict: [{measure: words}]
    strong: Precompute shortcuts. Split the map into nested cells, and store the travel times between each cell's boundary points. A search only uses real streets near its two ends. Contraction hierarchies work, too.
  - id: new-speeds
    levels: [senior, staff]
    ask: You've precomputed travel times, and now the speeds change every minute. What do you recompute, and what do searches use in the meantime?
    predict: [{measure: words}]
    strong: The cells depend only on the map, so keep them. Recompute the shortcuts of the cells that changed, from the bottom up, in a second copy of the weights. Then switch, so that each search sees one version.
  - id: accuracy
    ask: Drivers say that your travel times are too optimistic. How do you find out whether they're right, and where?
    predict: [{measure: words}]
    strong: Log each prediction, and compare it with the actual time of trips that followed the route. Break the error down by area, hour and trip length, and test corrections on trips that you didn't use to fit them.

answers:
  api:
    - GET /routes?from=LAT,LNG&to=LAT,LNG returns a path, its travel time, and the age of its traffic data
    - POST /traffic-notices with a tile and a version; 202, before we fetch anything
  data:
    - A directed graph of segments and allowed turns, in arrays in each engine's memory, with one version per weekly map
    - Separate arrays of travel times for segments and shortcuts, with a version that changes every minute
  tradeOffs:
    - Shortcuts make searches fast, but every change in speed has to update them.
    - Each engine holds the whole country, which costs memory and saves calls between shards.
    - Without the provider, routes are less accurate, but they keep coming.
