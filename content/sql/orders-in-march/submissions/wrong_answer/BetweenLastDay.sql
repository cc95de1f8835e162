-- Wrong: a date means its midnight, so most of March 31 is missing.
SELECT id, placed_at
FROM orders
WHERE placed_at BETWEEN '2025-03-01' AND '2025-03-31'
ORDER BY placed_at, id;
