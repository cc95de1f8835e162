-- Wrong: the second client waits, but keeps the snapshot from before.
BEGIN ISOLATION LEVEL REPEATABLE READ;

SELECT id FROM payments WHERE id = :payment FOR UPDATE;

INSERT INTO refunds (payment_id, cents)
SELECT id, :cents
FROM payments
WHERE id = :payment
  AND cents >= :cents + (SELECT COALESCE(SUM(r.cents), 0) FROM refunds r WHERE r.payment_id = :payment);

COMMIT;
