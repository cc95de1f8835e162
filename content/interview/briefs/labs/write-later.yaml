stages:
- approach: Keep totals, pending counts, and one frozen batch, resent on a timer with the same name and contents until confirmed. A new name counts
    views twice, and adding views to a sent batch loses them.
  facts:
  - question: Is the network reliable?
    answer: Messages between servers can get lost, arrive late, or arrive twice.
    phrasings:
    - Can messages get lost?
    - Can a message arrive twice?
  - question: Can I read from the database?
    answer: You can't read from the database. All counts start at zero, and nobody else writes to it.
    phrasings:
    - Does anyone else write to it?
    - What does it start with?
  - question: How often may I write?
    answer: You may send the database 10 messages in any second, retries included.
    phrasings:
    - Do retries count?
    - What's the database's limit?
- approach: Use group commit so many views share one sync before confirmation. Save each batch's name and contents before sending it. Syncing
    every view is too slow, and reusing batch names after a restart loses views.
  facts:
  - question: Must an unconfirmed view count?
    answer: An unconfirmed view may count or not, but `views` and the database must eventually agree.
    phrasings:
    - What if I crash before replying?
    - Which views may be lost?
  - question: How long does a sync take?
    answer: A sync blocks the server for 10 milliseconds, or up to a few hundred on a slow disk.
    phrasings:
    - Does syncing block?
    - Can the disk be slow?
  - question: How fast do views arrive?
    answer: Views arrive at up to 1,000 a second.
    phrasings:
    - What's the peak load?
    - Is the traffic the same?
- approach: Keep only sums per video and one outstanding batch. Save that state to a fresh file, sync, and rename. Common mistakes are queuing
    a batch per interval during the outage and letting the log grow.
  facts:
  - question: How much may I store?
    answer: After a second without views, your fields as JSON may hold 2,000 characters, and so may all your files together.
    phrasings:
    - When is size measured?
    - Does the limit cover disk?
  - question: How soon must I catch up?
    answer: The database must have every confirmed view 5 seconds after the last failure ends.
    phrasings:
    - Does a longer outage give me more time?
    - When must the database be current?
  - question: How many videos are there?
    answer: There are up to 12 videos, with four-letter names.
    phrasings:
    - How long are their names?
    - Is the number of videos bounded?
  followUps:
  - question: Would this work for orders?
    answer: Orders can't be summed, so I'd need a durable queue and a limit at which I stop accepting them.
  - question: What if the server's disk dies?
    answer: Confirmed views that haven't reached the database are lost. To prevent that, I'd replicate before confirming.
