-- Truncates each time to its month.
SELECT id, placed_at
FROM orders
WHERE DATE_TRUNC('month', placed_at) = DATE '2025-03-01'
ORDER BY placed_at, id;
