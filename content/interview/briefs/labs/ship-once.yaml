stages:
- approach: Record the number and item under customer and key as soon as the request arrives, and publish once. The warehouse ships and acknowledges.
    Common mistakes are deduplicating by contents and recording the key only after confirmation.
  facts:
  - question: Are keys unique across customers?
    answer: Two customers may use the same key for separate purchases.
    phrasings:
    - Can two customers share a key?
    - Are keys global?
  - question: What if a customer reuses a key for another item?
    answer: Refuse when a customer reuses their key for another item, and in no other case.
    phrasings:
    - When should I refuse?
    - Can a key's item change?
  - question: Must order numbers be consecutive?
    answer: You choose any positive integers, as long as different purchases get different numbers.
    phrasings:
    - Who chooses the number?
    - Can I skip numbers?
- approach: 'Use a transactional outbox: one synced record is both the order and the duty to publish it. Retry until the broker confirms, including
    after restarts. Publishing before saving can ship an order the shop forgets.'
  facts:
  - question: Can it crash again during recovery?
    answer: A crash can come between any two things you do, even during recovery.
    phrasings:
    - Can the constructor be interrupted?
    - When can a crash happen?
  - question: Is the network reliable?
    answer: Messages between servers can get lost, arrive late, or arrive twice.
    phrasings:
    - Can messages get lost?
    - Can a message arrive twice?
  - question: Must I take orders while the broker is down?
    answer: While the shop is up, it must respond within a second, even without the broker.
    phrasings:
    - Can customers wait for the broker?
    - How fast must I reply?
- approach: Rebuild the shipped order numbers from the shipments file itself. Append and sync before acknowledging, and acknowledge copies, too.
    Trusting the redelivered flag, a separate file, or just the highest number is wrong.
  facts:
  - question: When does a parcel count as shipped?
    answer: A parcel ships once its line is safely on disk. A line lost in a crash was never shipped.
    phrasings:
    - What if a crash loses its line?
    - Does a lost line count?
  - question: How late can a copy arrive?
    answer: A copy can come a minute later, after any number of other orders.
    phrasings:
    - Do duplicates come back to back?
    - Can other orders come between copies?
  - question: Can I rewrite the shipments file?
    answer: The only change you may make to `shipments` is appending.
    phrasings:
    - Can I remove a duplicate line?
    - Is the file append-only?
  followUps:
  - question: How would you build the outbox in PostgreSQL?
    answer: I'd insert the order and an outbox row in one transaction. A relay publishes each row and marks it once confirmed.
  - question: What if shipping were a call to another company?
    answer: I'd pass the order number as an idempotency key. Without their help, a timeout forces me to risk a duplicate or a loss.
