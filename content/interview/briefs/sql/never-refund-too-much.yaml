stages:
- approach: This is write skew. Lock the payment, then sum and insert in a separate statement under read committed. Serializable isolation also
    works. Locking and summing in one statement uses a stale snapshot, and existing refunds may offer nothing to lock.
  facts:
  - question: What if the refund is too large?
    answer: If the refunds would add up to more than the payment, change nothing.
    phrasings:
    - Should I refund the remainder?
    - Can the total exceed the payment?
  - question: What's the isolation level?
    answer: The isolation level is `READ COMMITTED` unless you choose another.
    phrasings:
    - Can I change the isolation level?
    - Which level is the default?
  - question: What if my transaction fails?
    answer: The application retries after a serialization failure. Any other error is a wrong answer.
    phrasings:
    - Does the application retry?
    - Are errors allowed?
  - question: How many statements can I write?
    answer: You can write at most five statements between `BEGIN` and `COMMIT`, without `DO` blocks, savepoints or `SET LOCAL`.
    phrasings:
    - Can I use a `DO` block?
    - Are savepoints allowed?
  followUps:
  - question: Could a constraint enforce this?
    answer: Store the refunded total on the payment with a `CHECK`, and increase it in each refund's transaction.
  - question: Why isn't `REPEATABLE READ` enough?
    answer: The transactions insert different rows, so it sees no conflict.
