name: Transfers in Both Directions
kind: race
difficulty: medium
minutes: 20
chapter: Two transactions
order: 49
aliases: [lock ordering, bank transfer]
parameters:
  sender: int
  receiver: int
  cents: int
observe: SELECT id, balance_cents FROM accounts ORDER BY id
held:
  - SELECT id FROM accounts WHERE id = 1 FOR UPDATE
  - SELECT id FROM accounts WHERE id = 2 FOR UPDATE
hints:
  - Submit the starter, and read what happened. Which row does each client hold, and which one does it want?
  - Putting both updates into one statement doesn't help by itself. A statement locks its rows one at a time.
  - Two clients can't deadlock on these rows if both lock them in the same order, whoever the sender is.
  - Lock both accounts first, with `ORDER BY id` and `FOR UPDATE`. Check the balance afterward.
