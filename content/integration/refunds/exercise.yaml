name: Refunds
difficulty: hard
topics: [api-design, idempotency, concurrency]
parts:
  - minutes: 15
    hints:
      - Keep a map of refunds by ID, and a running total for each payment.
      - Keep the ledger apart from the HTTP code. The later parts change the ledger much more.
  - minutes: 10
    hints:
      - Raise one kind of error with a status and a code, and turn it into a response in one place.
      - A missing amount isn't the same as 0. In Python, `True` is an `int`, too.
  - minutes: 15
    hints:
      - For each key, remember what was asked for and which refund it created. Compare the parsed fields, not the bytes.
      - Look at the key before the balance. A retry of a full refund arrives when nothing is left.
  - minutes: 20
    hints:
      - What does a second request see while the first is waiting for the bank? Neither the amount nor the key is recorded yet.
      - Under a lock, check and reserve both the amount and the key. Then release the lock, and call the bank.
      - If the bank refuses, subtract the amount and free the key. Don't restore an old total, because it may have changed.
