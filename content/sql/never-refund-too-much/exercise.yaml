name: Never Refund Too Much
kind: race
difficulty: hard
minutes: 25
chapter: Two transactions
order: 50
aliases: [write skew, phantom, serializable]
parameters:
  payment: int
  cents: int
observe: |
  SELECT p.id AS payment_id, p.cents AS paid_cents, r.cents AS refund_cents
  FROM payments p LEFT JOIN refunds r ON r.payment_id = p.id
  ORDER BY p.id, r.cents
hints:
  - Submit the starter, and read what happened. Which refunds does each client add up?
  - You can't lock a refund that doesn't exist yet. Which row do both clients have in common?
  - Under `READ COMMITTED`, a plain read sees only what was committed before its statement began, even if that statement waits for a lock.
  - Lock the payment in one statement, and add up its refunds in the next. Or use `SERIALIZABLE`.
