-- Right: the session's isolation level also applies to a statement without BEGIN.
SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE;

INSERT INTO refunds (payment_id, cents)
SELECT id, :cents
FROM payments
WHERE id = :payment
  AND cents >= :cents + (SELECT COALESCE(SUM(cents), 0) FROM refunds WHERE payment_id = :payment);
