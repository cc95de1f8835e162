title: Design a ride-sharing app
problem: Riders see which cars are nearby and request one. The app finds them a driver.
opening: Let's design a ride-sharing app. Where would you start?
minutes: 45
system: ride-sharing                    # the running system to break afterward

# drivers and riders are those with the app open in an average hour; trips are per driver and hour.
scale:
  junior:
    values: {drivers: 500, riders: 250, trips: 2, peak: 2, crowd: 500, budget: 4000}
  senior:
    values: {drivers: 10000, riders: 5000, trips: 2, peak: 2, crowd: 20000, budget: 5000}
    full: {drivers: 500000, riders: 250000, crowd: 80000}
  staff:                                # one region, carrying everything after the other is lost
    values: {drivers: 100000, riders: 50000, trips: 2, peak: 2, crowd: 50000, budget: 30000}
    full: {drivers: 1200000, riders: 600000, crowd: 100000}
varies: [drivers, riders]
parts: [{kind: external, takes: 20}, {kind: index, takes: 1}]

given: [riders and drivers, prices]
requests:
  - id: position
    rate: updates
    writes: true
    needs:
      - says: Positions are kept where they can be searched
        path: [service, cache or index]
        timing: later
        missing: Your design doesn't know where the cars are.
        hint: "A service has to put every position into a store that finds cars by location: a cache, or a geospatial index (kind: index)."
  - id: map
    rate: views
    readsFrom: [position]
    needs:
      - says: The map shows nearby cars
        path: [service, cache or index]
        missing: Riders see no cars.
        hint: For every map, a service has to wait for the cache or index that has the positions.
      - says: The map shows arrival times
        path: [service, external]
        timing: later
        share: 0.05
        costs: maps-hang
        missing: Riders get no arrival times.
        hint: "Maps get their arrival times from a third-party map service (kind: external)."
  - id: order
    rate: rides
    writes: true
    needs:
      - says: A ride is stored
        path: [service, database]
        timing: stored
        missing: Your design loses rides.
        hint: A service has to save every order in a database.
      - says: An order finds a driver
        path: [service, cache or index]
        timing: later
        missing: Nobody finds a driver.
        hint: For every order, a service or a worker has to look up nearby drivers in the cache or index that has the positions.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - Which core flows should I design?
      - Do riders share cars?
      - Do we handle payments?
      - Do we need ratings or shared rides?
      - What's in scope?
    answer: Showing nearby cars, ordering one, and finding a driver. Skip payments and ratings.
    confirmed: Show cars, order one, find a driver
    shows: {drawn: [payment service, payments, rating service, ratings, notification service]}
  - id: drivers
    essential: true
    asks:
      - How many drivers do we have?
      - How large is the fleet?
      - How many drivers are online at once?
      - How many cars are on the road?
      - How many active drivers are there?
      - What scale are we designing for?
      - How many drivers are online?
    answer: "{drivers} drivers are on the road in an average hour."
    confirmed: "{drivers} drivers on the road"
  - id: interval
    essential: true
    asks:
      - How often do drivers send their location?
      - How frequent are GPS updates?
      - Do we track cars in real time?
      - How fresh do positions have to be?
      - How often does the map update?
      - How many location updates do we get?
    answer: Each driver sends a position every 4 seconds. Riders' maps update just as often.
    confirmed: A position and a new map every 4 seconds
  - id: riders
    essential: true
    asks:
      - How many riders use the app?
      - How many active passengers are there?
      - What scale should I plan for?
      - How many users do we have?
      - How many people look at the map?
      - How many daily active users?
    answer: "{riders} riders have the map open in an average hour."
    confirmed: "{riders} riders watching the map"
  - id: trips
    essential: true
    asks:
      - How many rides are there?
      - How many bookings do we get?
      - How many ride requests per second?
      - How many rides per day?
      - How many trips does a driver make?
      - How many orders do we get?
      - How many rides a day?
    answer: Each driver takes 2 rides an hour.
    confirmed: 2 rides per driver per hour
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: On Friday nights, traffic is twice the average, for both drivers and riders.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: crowd
    asks:
      - Can many people order at the same place?
      - What if a big event ends and everyone orders at once?
      - Are there hot spots in one area?
      - What about concerts and games?
      - Are there spikes in demand?
      - Is demand spread evenly over the city?
    answer: When a concert ends, {crowd} people order within seconds.
    confirmed: Up to {crowd} people order at once
    shows: {dive: stadium}
  - id: maps
    asks:
      - Where does the ETA come from?
      - Is there a routing service that we can call?
      - Do I have to compute arrival times?
      - Do we calculate routes ourselves?
      - Can we use an external map service?
      - How do we know the arrival time?
    answer: An external map service calculates arrival times. It usually takes 20 ms.
    confirmed: Arrival times come from an external service
    shows: {dive: maps-hang}
  - id: accuracy
    asks:
      - How accurate does the ETA have to be?
      - Is an approximate ETA good enough?
      - Can the arrival time be rough?
      - Is an estimate OK?
      - What if we don't know the exact route?
    answer: A rough arrival time is better than none.
    confirmed: Rough arrival times are OK
    shows: {dive: maps-hang}
  - id: latency
    asks:
      - What latency do we need?
      - What's the p99 target?
      - How fast should the map load?
      - Is there an SLO?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 300 ms.
    confirmed: 99% of requests take under 300 ms
    shows: {objective: latency}
  - id: matching
    asks:
      - How fast should matching be?
      - How long may a rider wait for a match?
      - How quickly do we have to assign a driver?
      - How soon does a rider need a driver?
      - Do we match immediately or in batches?
      - Can riders wait for a match?
      - How fast must a match be?
    answer: A match should usually take a few seconds. After a concert, a minute is fine. The app itself should answer 99% of requests in less than 300 ms.
    confirmed: A match takes seconds, and 99% of requests take under 300 ms
    shows: {objective: latency}
  - id: failures
    asks:
      - What should happen when something breaks?
      - Can we afford to lose a position or a ride?
      - Does it have to be highly available?
      - What availability do we need?
      - How many errors can we tolerate?
      - Can we lose data?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 request in 1,000 may fail. Never lose a ride, but a lost position doesn't matter.
    confirmed: Under 0.1% of requests fail; positions can get lost
    shows: {dive: stadium}
  - id: retention
    asks:
      - How long do we keep rides?
      - Do we keep a history of trips?
      - Do we need the drivers' past locations?
      - Do we store old positions?
      - How big is a ride in the database?
      - How many years of data should I plan for?
    answer: Keep rides for five years, at 1 KB each. Only a driver's latest position matters.
    confirmed: Keep rides for 5 years, 1 KB each
    shows: {estimate: storage}
  - id: size
    asks:
      - How big is a location update?
      - How many bytes is one GPS message?
      - How big is a position?
      - How many bytes does a position take?
    answer: A position takes about 100 bytes, including the driver's ID and a timestamp.
    confirmed: 100 bytes per position
    shows: {estimate: memory}
  - id: assignment
    asks:
      - Can a driver be assigned two rides?
      - Does matching have to be strongly consistent?
      - Can a driver have more than one ride at a time?
      - Can two riders get the same driver?
      - Is double booking acceptable?
    answer: A driver only ever has one ride at a time.
    confirmed: One ride per driver at a time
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
      - Which cities are we in?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global service?
    answer: Cities all over the world, served from two regions. If one goes down, the other has to handle all the traffic.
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
  - {id: updates, label: Positions at peak, formula: drivers * peak / 4, unit: /s, accept: [0.5, 2], expected: {junior: 250, senior: 5000, staff: 50000}}
  - {id: views, label: Map updates at peak, formula: riders * peak / 4, unit: /s, accept: [0.5, 2], expected: {junior: 125, senior: 2500, staff: 25000}}
  - {id: rides, label: Rides at peak, formula: drivers * peak * trips / 3600, unit: /s, accept: [0.5, 2], expected: {junior: 0.556, senior: 11.1, staff: 111}}
  - id: requests
    label: Requests at peak
    formula: updates + views + rides
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 376, senior: 7511, staff: 75111}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens on Friday night?"}
      - {formula: requests * 4, say: "That's one update a second. How often do they really come?"}
      - {formula: rides, say: "Those are the rides. What about all the positions?"}
  - {id: memory, label: Memory for all positions, formula: drivers * peak * 100 B, unit: MB, accept: [0.1, 10], expected: {junior: 0.1, senior: 2, staff: 20}}   # driver, place and time
  - {id: storage, label: Storage for 5 years, formula: drivers * trips * 24 * 1825 * 1 KB, unit: GB, accept: [0.3, 3], expected: {junior: 43.8, senior: 876, staff: 8760}}
counted: [requests, memory, storage]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: requests, percentile: 99, under: 300ms}
  errors: {of: requests, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [stadium, maps-hang]

deepDives:
  - id: stadium
    when: a concert ended
    ask: A concert ends, and {crowd} people order a ride at once. What does the rest of the city notice?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: matching, add: crowd, of: order}
    missed: "{result} What do these orders share with everyone else?"
    strong: Keep positions in memory, separate from rides. Queue the crowd's orders, and match them at a pace that the ride database can take, so that nobody else has to wait for it.
  - id: maps-hang
    when: the map service hung
    ask: The map service that calculates arrival times hangs. What do riders see?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: maps, set: {servers: 0}}
    missed: "{result} What could you show instead?"
    strong: Wait 100 ms at most, then estimate the time from the straight-line distance. With a circuit breaker, you don't even wait those 100 ms.
  - id: growth
    ask: It starts to rain, and traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: double-booking
    ask: Two riders want the same driver at the same moment. Why doesn't the driver get both?
    predict: [{measure: words}]
    strong: Assign the driver with one conditional update that only succeeds if they're still free. One rider wins. The other update changes nothing, so we try the next driver.
  - id: border
    ask: The map is divided into cells. The nearest car is across the street, in the next cell. Do you find it?
    predict: [{measure: words}]
    strong: Search the rider's cell and the eight around it, then sort by distance. If there are too few cars, use larger cells.
  - id: twice
    levels: [senior, staff]
    ask: A rider's phone loses its connection while ordering, and retries. Do two cars show up?
    predict: [{measure: words}]
    strong: The app generates an idempotency key for the order and reuses it when it retries. We store it with the ride, and return the same ride for the same key.
  - id: lost-region
    levels: [staff]
    ask: We lose a region on Friday night. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - PUT /drivers/ID/position every 4 seconds; 204. The app doesn't retry, because the next one comes soon
    - GET /cars?near=LAT,LNG lists the nearest cars with their arrival times
    - POST /rides with an idempotency key; 202, because finding a driver takes a while
  data:
    - positions, cell → drivers with coordinates and timestamp, in memory
    - rides (id, rider, driver, state, from, to, ordered), and a unique key on the driver of an open ride
  tradeOffs:
    - Positions in memory can get lost, but the next ones arrive in 4 seconds.
    - Matching in batches finds better pairs, but riders wait longer.
    - Arrival times are rough while the map service is down.
