stages:
- approach: Lock both accounts in ID order, then move the money only if the sender's original balance suffices. Locking the sender first deadlocks
    on opposite transfers, even within one statement. Checking before locking spends money twice.
  facts:
  - question: Can the sender be the receiver?
    answer: The two accounts always exist and are different.
    phrasings:
    - Do both accounts exist?
    - Should I validate the accounts?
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
  - question: Would `SERIALIZABLE` prevent the deadlock?
    answer: 'It wouldn''t: updates take the same row locks at every level.'
  - question: How would you make client retries safe?
    answer: Insert a unique request key in the same transaction, and move money only if it's new.
