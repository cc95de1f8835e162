title: Design a video streaming service
aliases: [YouTube]
problem: Studios upload films and series. People watch them on any device, over good and bad connections.
opening: Let's design a video streaming service. What would you ask first?
minutes: 45
system: video-streaming                 # the running system to break afterward

# people per day; hours watched per person and day; peak (times the average); library in hours; uploads in hours per day.
scale:
  junior:
    values: {people: 10000, hours: 1, peak: 3, library: 1000, uploads: 40, budget: 4000}
  senior:
    values: {people: 200000, hours: 1, peak: 3, library: 20000, uploads: 400, budget: 8000}
    full: {people: 50000000, library: 200000}
  staff:                                # one region, carrying everything after the other is lost
    values: {people: 2000000, hours: 1, peak: 3, library: 200000, uploads: 2000, budget: 80000}
    full: {people: 200000000, library: 1000000}
varies: [people, library]
parts: [{kind: cdn, hits: 0.95}, {kind: memory, hits: 0}]

given: [encoded videos, catalog, users]
requests:
  - id: segment
    rate: segments
    needs:
      - says: Video is served close to the viewer, and stored durably
        path: [cdn, storage]
        missing: Your design can't deliver video.
        hint: "Gigabytes a second have to come from a CDN (kind: cdn), which asks object storage (kind: storage) when it misses."
  - id: position
    rate: positions
    writes: true
    needs:
      - says: People can resume where they stopped
        path: [service, database]
        timing: later
        missing: Nobody can resume a film.
        hint: A service has to get every position to a database, now or later.

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - What should the service be able to do?
      - Is it only video on demand?
      - Do we need search?
      - Do we need recommendations?
      - Is there live video?
      - What's in scope?
      - Do we need live streaming?
    answer: Uploading, watching, and picking up where you left off. Skip live video, search, and recommendations.
    confirmed: Upload, watch, and resume
    shows: {drawn: [search index, search, recommendation service, recommendations, comment service]}
  - id: people
    essential: true
    asks:
      - How many users do we have?
      - How large is our audience?
      - What scale should I plan for?
      - How many people watch?
      - How many daily active users?
      - What DAU should I assume?
      - How many daily viewers are there?
    answer: "{people} people use it each day."
    confirmed: "{people} people a day"
  - id: hours
    essential: true
    asks:
      - How long does each person watch?
      - How many hours a day does a viewer stream?
      - How many videos do people watch?
      - What's the average watch time?
      - How much do they stream?
      - How long does a viewer watch per day?
    answer: Each viewer watches for about an hour a day.
    confirmed: Each viewer watches for 1 hour a day
  - id: pieces
    essential: true
    asks:
      - How does a player load a video?
      - Do we stream in chunks?
      - How large is a chunk?
      - Is a video one big file?
      - How long is a segment?
      - How big is a piece of video?
    answer: Players load video in 4-second segments, 2 MB each.
    confirmed: 4-second segments, 2 MB each
  - id: resume
    essential: true
    asks:
      - How do we know where someone stopped?
      - Do we remember the playback position?
      - Can people pick up where they left off?
      - Can I continue on another device?
      - How often do we save the position?
      - Do we track what people watched?
    answer: People pick up where they left off, on any device. Each player reports its position every 30 seconds.
    confirmed: Players report their position every 30 seconds
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: People watch in the evening. The peak is 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: library
    asks:
      - How many videos do we have?
      - How many titles are in the catalog?
      - What's the total storage?
      - How big is the library?
      - How much storage does a video take?
      - Which qualities do we store?
    answer: "{library} hours of video. An hour takes 5 GB, counting all quality levels."
    confirmed: "{library} hours, 5 GB each"
    shows: {estimate: storage}
  - id: uploads
    asks:
      - How much is uploaded each day?
      - How often do studios upload?
      - How long does it take to encode a video?
      - How long does converting take?
      - How many new videos do we get?
      - What do studios send us?
    answer: "Studios upload {uploads} hours a day. Transcoding takes 3 times as long as the video."
    confirmed: "{uploads} new hours a day; transcoding takes 3 times as long"
    shows: {estimate: converting}
  - id: popularity
    asks:
      - Do most people watch the same videos?
      - Can we use a CDN?
      - What share of requests does the CDN serve?
      - Do a few titles get most of the views?
      - How well can we cache videos?
      - Are some videos much more popular?
      - Is there a long tail?
    answer: Most people watch new releases. A cache near the viewers has 95% of what they ask for.
    confirmed: A cache near the viewers has 95% of the segments
    shows: {dive: empty-edges}
  - id: latency
    asks:
      - What latency do we need?
      - How much buffering is acceptable?
      - How long until playback begins?
      - What's the p99 target?
      - How fast should a video start?
      - How quickly does playback have to start?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: 99% of requests should take less than 500 ms. Otherwise the picture freezes.
    confirmed: 99% of requests take under 500 ms
    shows: {objective: latency}
  - id: failures
    asks:
      - What should happen when something breaks?
      - What availability do we need?
      - How many errors can we tolerate?
      - Can we lose data?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: At most 1 request in 1,000 may fail. If we forget the last minute someone watched, that's fine.
    confirmed: Under 0.1% of requests fail; positions can get lost
    shows: {dive: database-hangs}
  - id: devices
    asks:
      - Which devices do people use?
      - Which platforms do we support?
      - Do we have to adapt to a poor network?
      - Do people have slow connections?
      - Does it have to work on phones?
      - What about bad networks?
    answer: Phones, laptops, and TVs. Connection speed can change at any moment.
    confirmed: All devices, on changing connections
  - id: bitrate
    asks:
      - What bitrate and resolutions do we serve?
      - Which quality levels do we need?
      - Do we stream in HD or 4K?
      - How much bandwidth does a stream take?
      - What bitrate should I assume?
      - Which resolutions do we support?
      - Do we stream in 4K?
    answer: We stream from 360p to 1080p. On average, a viewer gets 4 megabits a second.
    confirmed: 360p to 1080p, 4 Mbit/s on average
    shows: {estimate: bandwidth}
  - id: retention
    asks:
      - How long do we keep the data?
      - Do videos stay forever?
      - How long do we keep videos?
      - Do we ever delete videos?
    answer: We keep every video. Plan for today's library, {library} hours.
    confirmed: Videos are kept forever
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
    answer: "${budget} a month for the servers that deliver video. We pay for bandwidth separately."
    confirmed: "${budget} a month, excluding bandwidth"
    shows: {objective: cost}
  - id: regions
    levels: [staff]
    asks:
      - Where are our viewers?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global service?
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
  - {id: segments, label: Video segments at peak, formula: people * hours * 900 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 312.5, senior: 6250, staff: 62500}}
  - {id: positions, label: Positions saved at peak, formula: people * hours * 120 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 41.7, senior: 833, staff: 8333}}
  - id: requests
    label: Requests at peak
    formula: segments + positions
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 354, senior: 7083, staff: 70833}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the evening?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
      - {formula: people * hours * peak / 24, say: "That's how many people watch at once. How often does each player ask for something?"}
  - {id: bandwidth, label: Bandwidth out at peak, formula: segments * 2 MB, unit: GB/s, accept: [0.3, 3], expected: {junior: 0.625, senior: 12.5, staff: 125}}
  - {id: storage, label: Storage for the library, formula: library * 5 GB, unit: TB, accept: [0.3, 3], expected: {junior: 5, senior: 100, staff: 1000}}
  - {id: converting, label: Machines that transcode all day, formula: uploads * 3 / 24, unit: machines, accept: [0.5, 2], expected: {junior: 5, senior: 50, staff: 250}}
counted: [requests, bandwidth, storage]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [empty-edges, database-hangs]

deepDives:
  - id: empty-edges
    when: the caches near the viewers were empty
    ask: It's 8 p.m. A bad update empties all caches near the viewers. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: edge, set: {hits: 0}}
    missed: "{result} What could you put between the viewers and storage?"
    strong: Put an origin shield, one more cache layer, in front of storage. All edges share it, so each popular segment is read from storage only once.
  - id: database-hangs
    when: the database hung
    ask: The database hangs in the middle of the film. What do viewers notice?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: database, set: {servers: 0}}
    missed: "{result} What did these players need from the database?"
    strong: Confirm each position as soon as it's in a queue, and save it later. If some get lost, people go back a minute. The film doesn't stop.
  - id: growth
    ask: The final episode comes out, and traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: converting
    ask: A machine dies while it's transcoding a film. What happens to that film?
    predict: [{measure: words}]
    strong: Each job is leased for a short time. If nobody renews the lease, another machine takes the job. Transcode films in parts, and you lose only minutes.
  - id: tunnel
    ask: A viewer's train enters a tunnel, and the connection gets ten times slower. What does the player do?
    predict: [{measure: words}]
    strong: It plays from its buffer, and requests the next segments at a lower bitrate. All renditions are cut at the same points, so it can switch at any segment.
  - id: premiere
    levels: [senior, staff]
    ask: "What's harder for your caches: a million people watching one film, or a million films with one viewer each?"
    predict: [{measure: words}]
    strong: The million films are harder. One film fits in any cache, but the long tail comes from storage. Size storage for that traffic.
  - id: lost-region
    levels: [staff]
    ask: We lose a region in the evening. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - POST /uploads returns upload URLs for the parts, so that an interrupted upload can resume
    - GET /videos/ID/playlist lists all renditions and segments; the segments come from the CDN
    - PUT /videos/ID/position every 30 seconds; 202, because it's saved later
  data:
    - videos (id, title, length, state), and a job for each quality (video, quality, leased until)
    - segments in object storage, under video/quality/number; they never change, so caches can keep them
    - positions (person, video, seconds, time), primary key (person, video)
  tradeOffs:
    - Shorter segments adapt faster, but add requests.
    - Someone may have to rewatch a minute if we lose their position.
    - Transcoding in the background means a film shows up a while after it's uploaded.
