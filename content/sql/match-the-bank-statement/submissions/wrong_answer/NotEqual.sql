-- Wrong: <> is never true when one side is missing.
SELECT p.id AS payment_id,
       b.id AS line_id,
       COALESCE(b.cents, 0) - COALESCE(p.cents, 0) AS difference_cents
FROM payments p
FULL JOIN bank_lines b ON b.payment_id = p.id
WHERE b.cents <> p.cents;
