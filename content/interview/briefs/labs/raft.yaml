stages:
- approach: Draw a fresh election timeout each time, vote once per term, step down on higher terms, and send heartbeats. Common mistakes are counting
    duplicate or old votes and clearing the vote on a same-term heartbeat.
  facts:
  - question: Is the network reliable?
    answer: Messages between servers can get lost, arrive late, or arrive twice.
    phrasings:
    - Can messages get lost?
    - Can a message arrive twice?
  - question: Can I cancel a timer?
    answer: A timer can't be canceled once it's set.
    phrasings:
    - Do old timers still fire?
    - Can I reset a timer?
  - question: How soon must there be a leader?
    answer: Servers must settle within 2 seconds if nothing goes wrong, or 10 seconds after the trouble ends.
    phrasings:
    - How long may elections take?
    - When must servers settle?
- approach: Replicate with a previous index and term check, truncate only on conflict, and vote only for up-to-date logs. Count replicas only
    for current-term entries. Reads go through the log or confirm leadership. Reading locally returns stale values.
  facts:
  - question: When may I refuse?
    answer: Refusing promises that the request never takes effect. If you can't tell, don't respond.
    phrasings:
    - What does refusing promise?
    - What if I don't know the outcome?
  - question: What does a missing key return?
    answer: A `get` of a missing key returns an empty string.
    phrasings:
    - Is an unknown key an error?
    - What's a key's initial value?
  - question: Must followers forward requests?
    answer: A follower may refuse, and the client tries the next server 10 milliseconds later.
    phrasings:
    - How do clients find the leader?
    - What does a refused client do?
- approach: Persist the term, vote, and log, and sync before sending anything that relies on them. Rebuild values by applying committed entries.
    Common mistakes are forgetting the vote and acknowledging entries before the sync.
  facts:
  - question: Can all servers crash at once?
    answer: All servers can crash at the same time.
    phrasings:
    - Does one server always stay up?
    - How many can crash together?
  - question: Can a crash leave half an append?
    answer: A crash may lose the last unsynced appends, but never just part of one.
    phrasings:
    - Are appends atomic?
    - Can writes be torn?
  - question: May I apply entries again after a restart?
    answer: After a restart, a server may apply its entries again from the beginning, and logs them again.
    phrasings:
    - Does replay count as applying twice?
    - Should I log replayed entries?
- approach: Keep each user's highest number and response in the replicated state machine, and detect copies when applying. Checking only on arrival
    misses a first copy that's in the log but not yet applied.
  facts:
  - question: Are request numbers consecutive?
    answer: Each user's numbers are positive and increasing, but may skip some.
    phrasings:
    - Can numbers be skipped?
    - Are numbers per user?
  - question: What does a repeated append return?
    answer: Until the user sends a higher number, every confirmed copy gets the value right after the original append.
    phrasings:
    - Should a copy get the current value?
    - Must responses match?
  - question: What if an older number arrives?
    answer: Once a user has sent a higher number, your response to lower ones doesn't matter. They still must not apply twice.
    phrasings:
    - Must I answer outdated copies?
    - Do users wait for old requests?
- approach: Snapshot the values, the deduplication table, and the last index and term. Save it atomically with the remaining state, and send it
    to lagging followers. Common mistakes are dropping later entries and installing an outdated snapshot.
  facts:
  - question: Can followers be asked to compact?
    answer: Any server can be asked to compact at any time.
    phrasings:
    - Is compaction only for leaders?
    - When is compact called?
  - question: Can I take snapshots on my own?
    answer: You may also take snapshots on your own.
    phrasings:
    - Must I wait for compact?
    - Are extra snapshots allowed?
  - question: Can a snapshot arrive twice?
    answer: A snapshot can arrive late or twice, like any message.
    phrasings:
    - Can snapshots be late?
    - Do snapshots arrive in order?
  followUps:
  - question: How could reads skip the log?
    answer: After committing an entry in its term, the leader notes its commit index, confirms leadership with a majority, and reads once it has
      applied that index.
  - question: Would six servers tolerate more failures than five?
    answer: Six need a majority of four, so they still tolerate only two failures.
