-- Right: finds each kind of mismatch separately.
SELECT p.id AS payment_id, b.id AS line_id, b.cents - p.cents AS difference_cents
FROM payments p
JOIN bank_lines b ON b.payment_id = p.id
WHERE b.cents <> p.cents
UNION ALL
SELECT p.id, NULL, -p.cents
FROM payments p
WHERE NOT EXISTS (SELECT 1 FROM bank_lines b WHERE b.payment_id = p.id)
UNION ALL
SELECT NULL, id, cents
FROM bank_lines
WHERE payment_id IS NULL;
