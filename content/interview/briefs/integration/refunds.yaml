stages:
- approach: Load the payments, and keep refunds by ID with a total per payment. Call the bank once, record the refund, and respond. A common mistake
    is overwriting the total when a payment has several refunds.
  facts:
  - question: Can a payment have several refunds?
    answer: A payment can have several refunds, each for part of its amount.
    phrasings:
    - Are partial refunds allowed?
    - Can I refund a payment again?
  - question: Do I need to save to disk?
    answer: Your program isn't restarted, so it can keep everything in memory.
    phrasings:
    - Is memory enough?
    - Will the server restart?
  - question: What should a refund ID look like?
    answer: You choose a unique string of up to 64 letters, digits, underscores and hyphens.
    phrasings:
    - Who chooses the ID?
    - Can I use a UUID?
- approach: Validate the body, then find the payment, then check its balance, all before calling the bank. Use 64-bit amounts. Common mistakes
    are confusing a missing amount with zero or null, and accepting booleans as numbers.
  facts:
  - question: Is null the same as no amount?
    answer: A missing amount means the whole balance. A null amount is `invalid_request`.
    phrasings:
    - Can the amount be null?
    - What if the amount is missing?
  - question: Which error wins?
    answer: '`invalid_request` comes first, then `not_found`, then `too_much`.'
    phrasings:
    - What if several errors apply?
    - Do errors have an order?
  - question: What if nothing is left to refund?
    answer: A well-formed request gets 422 `too_much` when the balance is 0.
    phrasings:
    - What if the balance is zero?
    - What about a fully refunded payment?
- approach: For each key that created a refund, store the parsed request and its response. Check the key after validation but before the payment
    and balance. Common mistakes are comparing raw bytes and rejecting the retry of a full refund.
  facts:
  - question: Does an error use up a key?
    answer: A request that ends in an error doesn't use up its key.
    phrasings:
    - Can I reuse a failed request's key?
    - Are errors replayed?
  - question: Are keys per payment?
    answer: All payments share one set of keys, and a key belongs to one refund.
    phrasings:
    - Are keys global?
    - Can two payments use one key?
  - question: What does a retry return?
    answer: A retry gets the original 201 and the same body, and pays out nothing.
    phrasings:
    - Is a retry 200 or 201?
    - Does a retry get a new ID?
- approach: Reserve the amount and key under a lock, call the bank outside it, and release both on refusal. Locks per payment and key also work.
    Common mistakes are holding a global lock during the call and restoring an outdated total.
  facts:
  - question: When can I return 409?
    answer: A 409 is optional, and allowed only when a waiting refund has the same payment or key.
    phrasings:
    - Can I reject concurrent requests?
    - Is 409 required?
  - question: What if the bank refuses?
    answer: A refusal pays nothing. Return 402 `refused`, and don't retry it yourself.
    phrasings:
    - Should I retry a 402?
    - Does a refusal move money?
  - question: Do I need a timeout?
    answer: The bank can take several seconds, but it always responds, so you don't need a timeout.
    phrasings:
    - Can the bank hang?
    - How slow is the bank?
  followUps:
  - question: What if the bank call could time out?
    answer: The bank may have paid, so I'd keep the reservation pending until I could confirm the outcome.
  - question: How would this work across several servers?
    answer: One database transaction would reserve the balance and insert a pending refund with a unique key. I'd call the bank after committing.
