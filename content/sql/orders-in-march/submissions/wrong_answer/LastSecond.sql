-- Wrong: misses the fractions of the last second.
SELECT id, placed_at
FROM orders
WHERE placed_at BETWEEN '2025-03-01' AND '2025-03-31 23:59:59'
ORDER BY placed_at, id;
