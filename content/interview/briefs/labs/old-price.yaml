stages:
- approach: 'Use cache-aside: readers fill the cache on a miss, including for missing products. Writers update the database, delete the entry,
    and then confirm. Deleting first, or relying only on expiry, serves old prices.'
  facts:
  - question: What if a product doesn't exist?
    answer: Reply with an empty string for an unknown product. The limit on selects still applies.
    phrasings:
    - What do unknown products return?
    - Does the select limit cover them?
  - question: Can the cache lose entries?
    answer: The cache may lose all its entries at any moment.
    phrasings:
    - Is the cache durable?
    - Can the cache restart?
  - question: Can messages get lost?
    answer: Every message arrives exactly once.
    phrasings:
    - Can they arrive twice?
    - Is delivery reliable?
- approach: Store a unique lease marker before selecting, then swap exactly that marker for the price. A writer's delete invalidates it. Comparing
    versions fails after a cache restart, and a delayed second delete only narrows the race.
  facts:
  - question: How late can a message be?
    answer: The network delays a message by at most 2 seconds.
    phrasings:
    - Is the delay bounded?
    - What's the longest network delay?
  - question: May a read that overlaps a change return the old price?
    answer: A read must reflect changes confirmed before it began. An overlapping change may show or not.
    phrasings:
    - When does a price count as old?
    - Which reads must see a change?
  - question: Who can pause?
    answer: Your servers, the cache, and the database can each pause for up to 2 seconds.
    phrasings:
    - How long is a pause?
    - Can the database stall?
- approach: Only the reader who wins the lease selects, while others poll. Expiring leases cover crashed readers, and expiring prices cover crashed
    writers. A common mistake names leases with a counter that restarts after a crash.
  facts:
  - question: Do messages survive their sender's crash?
    answer: Messages sent before a crash still arrive, and their responses may reach the restarted server.
    phrasings:
    - Can I get a response from before a restart?
    - Can a tag be unknown?
  - question: What if a change was never confirmed?
    answer: Even without a confirmation, a read must not return a price that was replaced more than 10 seconds before it began.
    phrasings:
    - How long may that old price last?
    - Must unconfirmed changes show up?
  - question: Is the select limit per server?
    answer: The limit covers all servers together, and simultaneous selects count separately.
    phrasings:
    - Can each server ask once?
    - Do simultaneous selects count as one?
  followUps:
  - question: When is expiry alone enough?
    answer: Whenever readers can tolerate an old value for that long. It's much simpler.
  - question: What if you fill the cache from a replica?
    answer: A lagging replica can return the old price despite the lease. I'd read from the primary, or wait for the replica to catch up.
