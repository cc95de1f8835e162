-- Right: the update makes the second client fail and try again.
BEGIN ISOLATION LEVEL REPEATABLE READ;

UPDATE payments SET cents = cents WHERE id = :payment;

INSERT INTO refunds (payment_id, cents)
SELECT id, :cents
FROM payments
WHERE id = :payment
  AND cents >= :cents + (SELECT COALESCE(SUM(r.cents), 0) FROM refunds r WHERE r.payment_id = :payment);

COMMIT;
