title: Design live comments
aliases: [Facebook Live comments, Twitch chat, YouTube live chat]
problem: People comment on a live video. Everyone who's watching sees new comments right away, and can scroll back to earlier ones.
opening: Let's design the comments under a live video. What would you like to know?
minutes: 45

# comments is per day, viewers is at once, peak is times the average, and crowd is the extra comments after a goal.
scale:
  junior:
    values: {comments: 30000000, viewers: 1000000, peak: 3, crowd: 15000, budget: 7000}
  senior:
    values: {comments: 300000000, viewers: 10000000, peak: 3, crowd: 150000, budget: 37000}
  staff:
    values: {comments: 900000000, viewers: 30000000, peak: 3, crowd: 450000, budget: 110000}
varies: [comments, viewers, crowd]
parts: [{kind: service, takes: 1}, {kind: worker, takes: 1}, {kind: cdn, hits: 0.95}]

given: [videos, users]
requests:
  - id: history
    rate: reads
    readsFrom: [comment]
    needs:
      - says: Viewers can load earlier comments
        path: [service, database]
        missing: People who join late see no earlier comments.
        hint: To load history, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: comment
    rate: posting
    writes: true
    needs:
      - says: A comment is saved
        path: [service, database]
        timing: stored
        missing: Your design doesn't save comments.
        hint: A service has to save every comment in a database. A queue on the way is fine.
      - says: A comment is passed on to the viewers' servers
        path: [service, queue or worker or sockets]
        timing: later
        share: 0.2
        missing: Nobody else sees a new comment.
        hint: A service has to pass comments to a pub/sub topic, a dispatcher or the gateways. Draw arrows the way a comment travels.
      - says: Viewers see it without polling
        path: [sockets]
        timing: later
        share: 0.2
        missing: Your design can't push a comment to anyone.
        hint: "Comments have to reach the servers that hold the viewers' connections. Draw them as a WebSocket gateway (kind: sockets), even for server-sent events."
      - says: Every viewer has a connection
        path: [sockets]
        timing: later
        share: 0.2
        machines: gateways
        costs: peak
        missing: Not every viewer could connect.
        hint: Every viewer keeps a connection open, and one gateway machine holds 100,000 of them.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we need replies or reactions?
      - Do we stream the video, too?
      - Do we need moderation?
      - Do late joiners see earlier comments?
      - Do we need to filter spam?
    answer: Post a comment, see new ones live, and scroll back. Skip the video itself, replies, reactions and moderation.
    confirmed: Post, watch live, and scroll back
    shows: {drawn: [search index, transcoder, recommendation service]}
  - id: comments
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - What's the ratio of reads to writes?
      - What's the read volume?
      - How many comments are posted per day?
      - How often do people load history?
    answer: People post {comments} comments a day, and load a page of history twice as often.
    confirmed: "{comments} comments a day; 2 history loads per comment"
  - id: viewers
    essential: true
    asks:
      - How many viewers are there at once?
      - How many users do we have?
      - How many connections can a server hold?
      - How many concurrent connections?
    answer: At peak, {viewers} people are watching. One gateway machine holds 100,000 connections.
    confirmed: "{viewers} viewers at once; 100,000 per gateway"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Evenings bring 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a comment?
      - How long do we keep comments?
      - What's the retention period?
      - How much data do we store?
      - Are comments kept after the stream ends?
      - Is there a max comment length?
    answer: A comment is 200 bytes. Keep it for a year, for people who watch the recording.
    confirmed: 200 bytes per comment; keep them for a year
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How soon must viewers see a comment?
      - Does it have to be real time?
      - What end-to-end delay can we tolerate?
    answer: 99% of requests should take under 200 ms, and viewers should see a comment within half a second.
    confirmed: p99 under 200 ms; delivered in 500 ms
    shows: {objective: latency}
  - id: popular
    asks:
      - Can one video go viral?
      - How big is the largest stream?
      - Are there hot keys?
      - How many live videos are there?
      - Is the load skewed?
      - How many people watch the biggest stream?
    answer: Most videos have a few dozen viewers. A cup final can have half of all viewers, and 80% of the history loads. History may be a second old.
    confirmed: One video can get half the viewers, and 80% of history loads
    shows: {dive: hot-video}
  - id: spikes
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What error rate is acceptable?
      - Are there sudden spikes?
      - Do comments come in bursts?
    answer: A goal adds {crowd} comments in 5 seconds. Comments may then be 10 seconds late, but at most 1 request in 1,000 may fail.
    confirmed: A goal adds {crowd} comments in 5 seconds; under 0.1% of requests fail
    shows: {dive: goal}
  - id: delivery
    asks:
      - Does everyone have to see every comment?
      - Does order matter?
      - Can we lose comments?
      - Is eventual consistency OK?
      - What if a viewer disconnects?
      - Can we drop comments on busy streams?
    answer: Never lose a comment that we confirmed. Above 20 comments a second, viewers may get a sample. Below that, they should see all of them, even after a short disconnect. Roughly in order is fine.
    confirmed: Save every comment; show up to 20 a second, roughly in order
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Disk space and bandwidth are paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: posting, label: Comments at peak, formula: comments / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 1042, senior: 10417, staff: 31250}}
  - {id: reads, label: History loads at peak, formula: posting * 2, unit: /s, accept: [0.5, 2], expected: {junior: 2083, senior: 20833, staff: 62500}}
  - id: requests
    label: Requests at peak
    formula: posting + reads
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 3125, senior: 31250, staff: 93750}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about the evening?"}
  - {id: storage, label: Storage for a year, formula: comments * 200 B * 365, unit: TB, accept: [0.3, 3], expected: {junior: 2.19, senior: 21.9, staff: 65.7}}
  - {id: gateways, label: Servers for the connections, formula: viewers / 100000, unit: servers, accept: [0.5, 2], expected: {junior: 10, senior: 100, staff: 300}}
counted: [requests, storage, gateways]

objectives:
  latency: {of: requests, percentile: 99, under: 200ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: comments, percentile: 99, under: 500ms}
  cost: {under: budget, per: month}

flawed: [hot-video, goal]

deepDives:
  - id: hot-video
    when: everyone joined one video
    ask: A cup final starts, and 80% of all history loads ask for the latest comments of that one video. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: recent, set: {servers: 1}, share: 0.8}
    missed: "{result} They all want the same page, and it may be a second old. Where else could you keep it?"
    strong: Keep the latest page in each API server's memory for a second, or in a CDN. The shared cache then gets one read a second from each server.
  - id: goal
    when: a goal brought a flood of comments
    ask: Somebody scores, and {crowd} more comments arrive in 5 seconds. We keep measuring for another 10 seconds. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: api, add: crowd, of: comment, lasts: 5s, done: 10s}
    missed: "{result} Which parts have to take the whole burst, and which could catch up later?"
    strong: Size the API for the burst. Either give the database the same room, or confirm from a durable log, and let a limited number of writers drain it.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. Gateways also have limits on connections and on bytes sent.
  - id: routing
    ask: A video's 50 viewers are connected to different servers, and there are thousands of videos like it. How does a comment find them, without every server reading every comment?
    predict: [{measure: words}]
    strong: A gateway subscribes to a video's channel while it has a viewer, and keeps a local list of their connections. Route viewers of the same video to the same gateways, so that each needs few channels.
  - id: reconnect
    ask: A viewer of a quiet video loses their connection for ten seconds, and comes back on another server. How do they get the comments that they missed?
    predict: [{measure: words}]
    strong: The app sends the last ID that it saw. The new gateway subscribes first, and then reads history from a little before that ID. The app drops duplicates by ID.
  - id: fan-out
    levels: [senior, staff]
    ask: Half of all viewers watch one video, which gets 5,000 comments a second. What do you send to each phone?
    predict: [{measure: words}]
    strong: A sample of about 20 a second, in a few batches, chosen before the fan-out. Spread the viewers over many gateways, and send each gateway one copy. Authors always see their own comments.

answers:
  api:
    - POST /videos/ID/comments with the text and an idempotency key
    - GET /videos/ID/comments?before=COMMENT_ID&limit=50
    - GET /videos/ID/stream sends server-sent events, and resumes from Last-Event-ID
  data:
    - comments (video, bucket, id, author, text), partitioned by video and bucket; IDs sort by time
    - In each gateway's memory, video → connections
  tradeOffs:
    - Pub/sub can lose a message, so viewers fill gaps from the history.
    - On a busy video, we save every comment but show only a sample.
    - Grouping viewers by video saves traffic, but large videos need their own routing.
