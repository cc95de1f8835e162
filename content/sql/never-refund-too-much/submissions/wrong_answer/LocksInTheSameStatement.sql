-- Wrong: the statement takes its snapshot before it waits for the lock.
INSERT INTO refunds (payment_id, cents)
SELECT id, :cents
FROM payments
WHERE id = :payment
  AND cents >= :cents + (SELECT COALESCE(SUM(r.cents), 0) FROM refunds r WHERE r.payment_id = :payment)
FOR UPDATE;
