-- Wrong: the two clients write different rows, so nothing conflicts.
BEGIN ISOLATION LEVEL REPEATABLE READ;

INSERT INTO refunds (payment_id, cents)
SELECT id, :cents
FROM payments
WHERE id = :payment
  AND cents >= :cents + (SELECT COALESCE(SUM(r.cents), 0) FROM refunds r WHERE r.payment_id = :payment);

COMMIT;
