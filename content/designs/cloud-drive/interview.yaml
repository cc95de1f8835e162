title: Design a file sync service
aliases: [Dropbox, Google Drive, OneDrive]
problem: People keep files in a folder, and share them with others. A change on one device shows up on all the rest.
opening: Let's design a service like Dropbox. What would you ask first?
minutes: 45

# people is per day, peak is times the average, and crowd is the devices that reconnect together.
scale:
  junior:
    values: {people: 2500000, peak: 3, crowd: 12500, budget: 8500}
  senior:
    values: {people: 50000000, peak: 3, crowd: 250000, budget: 37000}
  staff:
    values: {people: 200000000, peak: 3, crowd: 1000000, budget: 140000}
varies: [people, crowd]
parts: [{kind: service, takes: 1}, {kind: cache, takes: 0.05}, {kind: cdn, hits: 0.3}]

given: [users and their devices, permissions]
requests:
  - id: sync
    rate: syncs
    readsFrom: [commit]
    needs:
      - says: A device finds out what has changed
        path: [service, database]
        missing: Devices can't find out what has changed.
        hint: For every sync, a service has to wait for a database, or for a cache that calls one on a miss.
  - id: download
    rate: downloads
    readsFrom: [upload]
    needs:
      - says: A download gets the file's bytes
        path: [storage]
        missing: Nobody can download a file.
        hint: Downloads have to reach object storage, directly or through a CDN or a service.
  - id: upload
    rate: saves
    writes: true
    needs:
      - says: An upload stores the file's bytes
        path: [storage]
        timing: stored
        missing: Your design doesn't store files.
        hint: Uploads have to reach object storage, directly with a presigned URL or through a service.
  - id: commit
    rate: saves
    writes: true
    needs:
      - says: A commit records the new version
        path: [service, database]
        timing: stored
        missing: Your design doesn't record new versions.
        hint: After an upload, a commit saves the file's metadata. A service has to write it to a database.
      - says: Other devices hear about a change
        path: [sockets]
        timing: later
        share: 0.1
        costs: gateways-hang
        missing: Other devices don't hear about a change.
        hint: "Polling every few seconds would dwarf all other traffic. A commit has to reach the servers that hold connections. Draw them as a WebSocket gateway (kind: sockets), even for long polling."
      - says: Every device that's online has a connection
        path: [sockets]
        timing: later
        share: 0.1
        machines: gateways
        costs: peak
        missing: Not every device could connect.
        hint: One device is online for every five people, and one gateway machine holds 100,000 connections.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - Do we need sharing?
      - Do we need collaborative editing?
      - Can we use S3?
    answer: Upload, download, share, and sync between devices. You can use object storage. Skip search, previews and editing together in real time.
    confirmed: Upload, download, share and sync
    shows: {drawn: [search index, model server]}
  - id: people
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many users do we have?
      - How many daily active users?
    answer: "{people} people use it every day."
    confirmed: "{people} people a day"
  - id: usage
    essential: true
    asks:
      - What's the ratio of reads to writes?
      - What's the read volume?
      - How often do people upload files?
      - How many downloads are there?
      - How often do devices sync?
    answer: Each person saves 2 changes a day. Each change is one upload of bytes, one commit of metadata, and two downloads. A person's devices also sync 10 times a day, which means asking what has changed.
    confirmed: Per person per day, 2 uploads, 2 commits, 4 downloads and 10 syncs
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
    answer: Office hours bring 3 times the average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: size
    asks:
      - How big is a file?
      - What's the maximum file size?
      - How much data do we store?
      - Do we keep old versions?
      - How long do we keep the data?
      - Can users restore deleted files?
    answer: A change uploads 1 MB on average, but a file can be 50 GB. Keep replaced versions and deleted files for 30 days.
    confirmed: 1 MB per upload; files up to 50 GB; 30 days of history
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How soon must a change show up on other devices?
      - Is eventual consistency OK?
      - How quickly should sync happen?
    answer: 99% of requests should take under 500 ms, not counting the transfer. Devices that are online should hear about a change within 5 seconds.
    confirmed: p99 under 500 ms; devices hear within 5 seconds
    shows: {objective: latency}
  - id: connections
    asks:
      - How many devices are online at once?
      - How many connections can a server hold?
      - Are there sudden spikes?
      - What if many devices reconnect?
      - How many devices does each user have?
    answer: One device is online for every five people, and a gateway holds 100,000 connections. After a network outage, {crowd} devices can reconnect and sync in 5 seconds.
    confirmed: 1 device online per 5 people; 100,000 per gateway; {crowd} reconnect in 5 seconds
    shows: {dive: reconnect}
  - id: failures
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What error rate is acceptable?
      - What if the notification service goes down?
      - Which failures do we have to survive?
    answer: At most 1 request in 1,000 may fail. If the servers that notify devices hang, changes may show up late, but saving and downloading have to work.
    confirmed: Under 0.1% of requests fail, even without notifications
    shows: {dive: gateways-hang}
  - id: conflicts
    asks:
      - What if two people edit the same file?
      - Can people work offline?
      - How do we handle conflicts?
      - Can we lose data?
      - Is last write wins OK?
      - What about concurrent edits?
      - How durable does it need to be?
    answer: People edit offline, sometimes the same file. Never silently overwrite an edit, and never show a version that's only partly uploaded.
    confirmed: No lost edits, and no partial files
  - id: security
    asks:
      - Do files have to be encrypted?
      - Who can access a file?
      - What are the security requirements?
      - Can people revoke access?
      - Do we need permissions on shared folders?
    answer: Encrypt files in transit and at rest. Once somebody is removed from a folder, they should lose access within 5 minutes.
    confirmed: Encrypted; access ends within 5 minutes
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
  - {id: saves, label: Uploads at peak, formula: people * 2 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 174, senior: 3472, staff: 13889}}
  - {id: downloads, label: Downloads at peak, formula: saves * 2, unit: /s, accept: [0.5, 2], expected: {junior: 347, senior: 6944, staff: 27778}}
  - {id: syncs, label: Syncs at peak, formula: people * 10 / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 868, senior: 17361, staff: 69444}}
  - id: requests
    label: Requests at peak
    formula: saves * 2 + downloads + syncs
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 1562, senior: 31250, staff: 125000}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about office hours?"}
  - {id: storage, label: Data uploaded in a year, formula: people * 2 * 1 MB * 365, unit: PB, accept: [0.3, 3], expected: {junior: 1.82, senior: 36.5, staff: 146}}
  - {id: bandwidth, label: Bandwidth out at peak, formula: downloads * 1 MB, unit: GB/s, accept: [0.3, 3], expected: {junior: 0.347, senior: 6.94, staff: 27.8}}
  - {id: gateways, label: Servers for the connections, formula: people / 5 / 100000, unit: servers, accept: [0.5, 2], expected: {junior: 5, senior: 100, staff: 400}}
counted: [requests, storage, bandwidth]

objectives:
  latency: {of: requests, percentile: 99, under: 500ms}
  errors: {of: requests, under: 0.1%}
  freshness: {of: changes, percentile: 99, under: 5s}
  cost: {under: budget, per: month}

flawed: [reconnect, gateways-hang]

deepDives:
  - id: reconnect
    when: devices reconnected together
    ask: A network outage ends. Even with jitter, {crowd} more devices sync within 5 seconds, and most have missed nothing. We keep measuring for another 5 seconds. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: api, add: crowd, of: sync, lasts: 5s, done: 5s}
    missed: "{result} What's the cheapest way to tell a device that nothing has changed, and is every part on that path big enough?"
    strong: Each device sends a cursor. Compare it with the folder's latest position in a cache, and read the journal only if they differ. Keep enough API servers for the crowd.
  - id: gateways-hang
    when: the gateways hung
    ask: The servers that notify devices hang. What happens when somebody saves a file?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: ms, within: 2x}]
    event: {component: gateways, set: {servers: 0}}
    missed: "{result} Which requests have to wait for the gateways?"
    strong: Commit over plain HTTPS, and notify in the background. A notification only says that it's time to sync. Devices also sync on reconnecting and now and then, so a lost one only causes a delay.
  - id: growth
    ask: Ten times as many people use it. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per request, and take the lowest. Bytes, metadata and connections each have their own limit.
  - id: large-file
    ask: A 50 GB upload breaks at 90%. The next day, its owner changes a few bytes in the middle. How much do they have to send each time?
    predict: [{measure: words}]
    strong: Split the file into chunks that are named by their hashes, and send only those that the server lacks. That's the last 5 GB, and then a chunk or two. Content-defined boundaries keep an insertion from changing every later chunk.
  - id: conflict
    ask: Two laptops edit the same file offline, and then both come online. What's in the folder afterward?
    predict: [{measure: words}]
    strong: Both edits. Each commit names the version that it started from, and the database accepts only the first. The second laptop saves its edit as a conflicted copy.
  - id: revoke
    levels: [senior, staff]
    ask: I remove somebody from a shared folder. They've kept the download links and the hashes of its files. What can they still get?
    predict: [{measure: words}]
    strong: Whatever their signed URLs allow until they expire, in 5 minutes at most. Check membership before signing a new one, and never treat knowing a hash as permission. We can't take back what they've downloaded.

answers:
  api:
    - POST /folders/ID/uploads with chunk hashes returns presigned URLs for the missing ones
    - POST /folders/ID/commits with a file, its base version and its chunks; 409 on a conflict
    - GET /folders/ID/changes?cursor= lists new versions, and GET /folders/ID/files/ID returns download URLs
  data:
    - files (folder, id, parent, name, version) and members (folder, user, role)
    - journal (folder, position, file, version, chunk hashes), with the chunks in object storage
  tradeOffs:
    - Bytes bypass our servers, so we have to verify uploads and clean up abandoned ones.
    - A conflict keeps both edits, and a person has to merge them.
    - Sharding by shared folder keeps a commit on one shard, but a move between folders spans two.
