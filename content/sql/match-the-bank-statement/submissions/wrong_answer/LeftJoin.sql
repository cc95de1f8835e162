-- Wrong: misses bank lines without a payment.
SELECT p.id AS payment_id,
       b.id AS line_id,
       COALESCE(b.cents, 0) - COALESCE(p.cents, 0) AS difference_cents
FROM payments p
LEFT JOIN bank_lines b ON b.payment_id = p.id
WHERE b.cents IS DISTINCT FROM p.cents;
