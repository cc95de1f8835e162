-- Wrong: one line without a payment puts NULL into the list, and NOT IN is then never true.
SELECT b.payment_id, b.id AS line_id, b.cents - COALESCE(p.cents, 0) AS difference_cents
FROM bank_lines b
LEFT JOIN payments p ON p.id = b.payment_id
WHERE b.cents IS DISTINCT FROM p.cents
UNION ALL
SELECT id, NULL, -cents
FROM payments
WHERE id NOT IN (SELECT payment_id FROM bank_lines);
