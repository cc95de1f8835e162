stages:
- approach: Choose the owner with a stable hash over a sorted server list, and forward with retries. Deduplicate puts by request or timestamp.
    Common mistakes are per-process hashes and letting a repeated put overwrite a newer value.
  facts:
  - question: How long does a hiccup last?
    answer: A hiccup lasts at most half a second, and at least two seconds pass before the next one.
    phrasings:
    - How often do hiccups happen?
    - Can hiccups come back to back?
  - question: Do the clocks agree?
    answer: All servers' clocks show the same time.
    phrasings:
    - Is there clock skew?
    - Do servers see different times?
  - question: Can a key live on several servers?
    answer: Each stored key must be on exactly one server.
    phrasings:
    - Should I replicate?
    - How many copies are allowed?
- approach: Use a consistent hash ring with virtual nodes, or rendezvous hashing. Resend handovers until acknowledged, and delete the old copies.
    Plain modulo moves too many keys, and one point per server gives uneven shares.
  facts:
  - question: Does everyone hear of a join at once?
    answer: Every server gets each announcement exactly once, up to half a second apart.
    phrasings:
    - Can an announcement get lost?
    - Can the news be late?
  - question: How many keys may move?
    answer: Of 1,000 loaded keys, at most 375 may move for n4, 300 for n5, and 250 for n6.
    phrasings:
    - What's the limit on moves?
    - Can I reshuffle everything?
  - question: How long may a move take?
    answer: Three seconds after the announcement, each key must be on exactly one server of the cache.
    phrasings:
    - When must keys be in place?
    - What's the deadline after a join?
- approach: The old owner stops serving when it hears the news. The new one starts after every older server has handed over, even with nothing
    to give. Senders retry. Common mistakes are early misses and repeated handovers overwriting newer values.
  facts:
  - question: May a request wait during a move?
    answer: A request may wait, but needs its reply within two seconds.
    phrasings:
    - Must I reply immediately?
    - What's the reply deadline?
  - question: Is a miss acceptable during a move?
    answer: A read must return the latest value, even during a move.
    phrasings:
    - Can I return an old value?
    - Must reads stay current?
  - question: Can two servers join at once?
    answer: Announcements are at least four seconds apart.
    phrasings:
    - How far apart are joins?
    - Can announcements overlap?
  followUps:
  - question: Why does a hash ring need virtual nodes?
    answer: A few random points divide it unevenly. Many small ranges per server average out.
  - question: What if one key gets most of the reads?
    answer: Hashing can't split one key. I'd replicate it, and either invalidate the copies or accept briefly stale reads.
