title: Design a chat app
aliases: [WhatsApp, Messenger, Slack, Discord]
problem: People send each other messages, one-on-one or in groups. Anyone who's online sees them right away.
opening: Let's build a chat app. What do you need to know first?
minutes: 45
system: chat                            # the running system to break afterward

# Per day and person, except people, peak (times the average), online (the share that's connected at once) and budget.
scale:
  junior:
    values: {people: 250000, messages: 40, opens: 10, peak: 2, online: 0.2, budget: 6000}
  senior:
    values: {people: 5000000, messages: 40, opens: 10, peak: 2, online: 0.2, budget: 10000}
    full: {people: 200000000}
  staff:                                # one region, carrying everything after the other is lost
    values: {people: 50000000, messages: 40, opens: 10, peak: 2, online: 0.2, budget: 60000}
    full: {people: 1000000000}
varies: [people]

given: [members of each chat, users and their devices]
requests:
  - id: history
    rate: opening
    readsFrom: [send]
    needs:
      - says: People can load old messages
        path: [service, database]
        missing: Your design can't show old messages.
        hint: To load a conversation, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: send
    rate: sending
    writes: true
    needs:
      - says: A message is saved
        path: [service, database]
        timing: stored
        missing: Your design doesn't save messages.
        hint: A service has to save every message in a database before it confirms it. A queue on the way is fine.
      - says: A message gets to its recipient
        path: [service, queue or worker or sockets]
        timing: later
        missing: Nobody receives a message.
        hint: A service has to pass every message to delivery workers or to a pub/sub topic that the gateways listen to.
      - says: People who are online see it without polling
        path: [sockets]
        timing: later
        missing: Your design can't push a message to anyone.
        hint: "Phones keep a connection open, so messages have to go through a WebSocket gateway (kind: sockets)."
      - says: Everyone who's online has a connection
        path: [sockets]
        timing: later
        machines: gateways
        costs: peak
        missing: Not everyone could connect.
        hint: One person in five is online, and one gateway machine holds 50,000 connections.
      - says: People who are offline get a notification
        path: [service, external]
        timing: later
        share: 0.05
        costs: push-hangs
        missing: People who are offline never get notified.
        hint: "About 3 in 10 messages need a push notification, which a third-party service sends (kind: external)."

# The interviewer answers only what was asked; one question can bring out several facts.
# A run always uses the true values. `essential` facts are handed over before the estimate, without credit.
facts:
  - id: scope
    asks:
      - What features do we need?
      - What should the app be able to do?
      - Do we need calls?
      - Can people search their messages?
      - Are voice or video calls in scope?
      - Do we need search?
      - What's in scope?
    answer: Text messages, one-on-one and in groups. Skip calls and search.
    confirmed: Text messages, one-on-one and in groups
    shows: {drawn: [search index, search, object storage, files, media service, call service]}
  - id: people
    essential: true
    asks:
      - How many users do we have?
      - How large is our user base?
      - What scale should I plan for?
      - How many people use it?
      - How many daily active users?
      - What DAU should I assume?
      - How many users?
    answer: "{people} people use it each day."
    confirmed: "{people} people a day"
  - id: messages
    essential: true
    asks:
      - How many messages do people send?
      - How many messages does each person send a day?
      - What's the message volume?
      - How many messages per second?
      - How many messages per day?
      - How often do people write?
      - What's the write volume?
      - How many messages does an average user send?
    answer: Each person sends about 40 messages a day.
    confirmed: Each person sends 40 messages a day
  - id: opens
    essential: true
    asks:
      - How often do people open the app?
      - How often do people read a conversation?
      - Is it read-heavy or write-heavy?
      - How often do we load old messages?
      - What's the ratio of reads to writes?
      - Do people read their history a lot?
    answer: Each person opens a conversation 10 times a day and loads its latest messages.
    confirmed: Each person opens 10 conversations a day
  - id: peak
    asks:
      - What's the peak load?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak traffic?
      - What is the peak to average ratio?
      - Are there traffic spikes?
    answer: In the evening, traffic is twice the average.
    confirmed: Peak is twice the average
    shows: {slip: average}
  - id: online
    asks:
      - How many people are online at once?
      - How many users are connected at the same time?
      - How many WebSocket connections can one server hold?
      - How many open connections do we have?
      - How many connections fit on a server?
      - How many concurrent users?
    answer: One person in 5 is online at once, each with an open connection. A server can hold 50,000 connections.
    confirmed: 1 in 5 online at once, 50,000 connections per server
    shows: {estimate: gateways}
  - id: size
    asks:
      - How big is a message?
      - Do we support media or file attachments?
      - What's the maximum length of a message?
      - Can people send photos or videos?
      - Is it text only?
      - How much space does a message take?
      - Do we have to store images and videos?
      - Do we support attachments?
    answer: Text only. Figure 200 bytes, including metadata.
    confirmed: Messages are text, 200 bytes each
    shows: {estimate: storage}
  - id: retention
    asks:
      - How long do we keep messages?
      - Is the chat history stored on the server?
      - What's the retention period?
      - Do messages expire?
      - Do we store the history forever?
      - How many years of data should I plan for?
    answer: Plan to keep five years of data.
    confirmed: Keep messages for 5 years
    shows: {estimate: storage}
  - id: groups
    asks:
      - How large can a group be?
      - Is it only one-to-one chat?
      - Is there a limit on group size?
      - Do we support group chats?
      - How many members does a group have?
      - Are there channels with millions of members?
    answer: A group has at most 500 members. Most conversations have two people.
    confirmed: Groups have up to 500 members
  - id: latency
    asks:
      - What latency do we need?
      - What's the p99 target?
      - How fast should sending be?
      - Is there an SLO?
      - What are the latency requirements?
      - How fast does it have to be?
      - What response time do we need?
      - What are the non-functional requirements?
    answer: We should save 99% of messages in under 300 ms.
    confirmed: 99% of messages are saved in under 300 ms
    shows: {objective: latency}
  - id: freshness
    asks:
      - How soon should the other person see a message?
      - How fast does a message have to be delivered?
      - What's the end-to-end delivery delay?
      - Does delivery have to be real time?
      - Can a message arrive late?
      - How fast must messages be delivered?
    answer: People who are online should see a message within a second.
    confirmed: People online see a message within 1 second
    shows: {objective: freshness}
  - id: offline
    asks:
      - What if the recipient is offline?
      - Do we store messages for users who are offline?
      - How do people get messages that they missed?
      - Do we send push notifications?
      - What if someone's phone is off?
      - How do people find out about new messages?
    answer: Send a push notification to people who are offline. They get the message when they open the app.
    confirmed: People who are offline get a push notification
    shows: {dive: push-hangs}
  - id: failures
    asks:
      - What should happen when something breaks?
      - What delivery guarantee do we need?
      - How durable do messages have to be?
      - What availability do we need?
      - Can we lose messages?
      - How many errors can we tolerate?
      - What has to survive a failure?
      - What uptime do we need?
      - How reliable does it have to be?
      - What error rate is acceptable?
      - What happens if the cache dies?
      - What if a cache or a dependency goes down?
      - Which non-functional requirements matter?
    answer: Never lose a message we've confirmed. At most 1 request in 1,000 may fail, even when a cache dies.
    confirmed: Under 0.1% of requests fail, even without a cache
    shows: {dive: lost-directory}
  - id: order
    asks:
      - Does the order of messages matter?
      - Do we guarantee ordering within a conversation?
      - Must everyone see messages in the same sequence?
      - Is message ordering important?
      - Can messages arrive out of order?
      - How consistent do conversations have to be?
    answer: Everyone in a conversation sees the same order. Conversations don't depend on each other.
    confirmed: Everyone in a conversation sees the same order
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
      - Where are our users?
      - How many regions do we run in?
      - Do we have to survive losing a region?
      - Is this a global service?
    answer: We run in two regions. If one goes down, the other has to handle all the traffic.
    confirmed: Either region can handle all the traffic
    shows: {dive: lost-region}
  - id: presence
    asks:
      - Does the app show who is online?
      - Do we show when someone was last seen?
      - Do we show that someone is typing?
      - Do we show if someone is online?
      - Do we need presence or typing indicators?
    answer: Skip presence and typing indicators.
    confirmed: No presence
  - id: devices
    asks:
      - Can people have several devices?
      - Can a user be signed in on more than one device?
      - Do we sync between phone and laptop?
      - Do we support multiple devices?
    answer: People may have several devices, and each device gets every message.
    confirmed: People may have several devices
  - id: receipts
    asks:
      - Do we need read receipts?
      - Do we show sent, delivered, and read status?
      - Do we need delivery receipts?
    answer: Skip read receipts. The sender only sees that we saved the message.
    confirmed: No read receipts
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
  - {id: sending, label: Messages at peak, formula: people * messages / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 231, senior: 4630, staff: 46296}}
  - {id: opening, label: Conversations opened at peak, formula: people * opens / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 57.9, senior: 1157, staff: 11574}}
  - id: requests
    label: Requests at peak
    formula: sending + opening
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 289, senior: 5787, staff: 57870}
    load: true                          # becomes the load of the simulation
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What happens in the evening?"}
      - {formula: requests * 24, say: "Looks like you divided by the seconds in an hour. A day has 86,400."}
  - {id: storage, label: Storage for 5 years, formula: people * messages * 200 B * 1825, unit: TB, accept: [0.3, 3], expected: {junior: 3.65, senior: 73, staff: 730}}
  - {id: connections, label: Open connections, formula: people * online, unit: connections, accept: [0.5, 2], expected: {junior: 50000, senior: 1000000, staff: 10000000}}
  - {id: gateways, label: Servers for these connections, formula: connections / 50000, unit: servers, accept: [0.5, 3], expected: {junior: 1, senior: 20, staff: 200}}
counted: [requests, storage, connections]

# Every objective holds in every minute of a run, including the minutes after a fault.
objectives:
  latency: {of: requests, percentile: 99, under: 300ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: messages, percentile: 99, under: 1s}
  cost: {under: budget, per: month}

# The two faults that earn points. Each flawed design fails one of them.
flawed: [lost-directory, push-hangs]

deepDives:
  - id: lost-directory
    when: the caches died
    ask: Your caches die, including the one that knows which server each person is connected to. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: directory, set: {hits: 0, errors: 1}}
    missed: "{result} Where else can you look up a recipient, and does sending suffer?"
    strong: Also store who is connected where in a separate database. Even if every message needs a lookup there, saving messages doesn't slow down.
  - id: push-hangs
    when: the push service hung
    ask: The push notification service hangs. What do people notice while they're chatting?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: push, set: {servers: 0}}
    missed: "{result} Does the sender have to wait for a notification?"
    strong: Save the message, confirm it, and send the notification in the background. Give up after half a second, because the message is safe anyway.
  - id: growth
    ask: It's midnight on New Year's Eve. Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: For each component, multiply the number of machines by the throughput of one, and divide by its share of the requests. The component with the lowest result is the bottleneck.
  - id: duplicates
    ask: A phone loses its connection before we confirm a message, so it sends it again. Does it show up twice?
    predict: [{measure: words}]
    strong: The phone generates an ID and reuses it when it retries. The database has a unique key on it, so sending is idempotent.
  - id: order
    ask: Two people send a message at the same moment. Why does everyone see the same order?
    predict: [{measure: words}]
    strong: Give each message the next sequence number in its conversation when you save it. Clocks on phones and servers disagree, so don't sort by time.
  - id: reconnect
    levels: [senior, staff]
    ask: A server with 50,000 open connections crashes. What do all those phones do?
    predict: [{measure: words}]
    strong: They reconnect to other servers after a random delay (jitter), and say which message they saw last. Without the delay, 50,000 logins arrive at once.
  - id: lost-region
    levels: [staff]
    ask: We lose a region at the evening peak. What happens in the other one?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {start: 0.5, load: 2x}
    missed: The other region got twice its usual traffic. How much spare capacity did you plan for?
    strong: Each region normally runs at half its safe load. Say what that costs, and what you'd turn off first.

answers:
  api:
    - WebSocket frames to send (conversation, client ID, text) and to acknowledge (client ID, number)
    - GET /conversations/ID/messages?after=NUMBER&limit=50, also to catch up after a lost connection
  data:
    - messages (conversation, number, sender, client ID, text), primary key (conversation, number), unique (sender, client ID)
    - members (conversation, person, last number read), also indexed by person
    - sessions (person, device, server), also kept in the cache
  tradeOffs:
    - Partitioning by conversation keeps the order, but a busy group stays on one server.
    - A notification may get lost, but the message doesn't.
    - The session database is mostly idle until the cache fails.
