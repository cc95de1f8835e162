-- Wrong: BETWEEN includes midnight on April 1.
SELECT id, placed_at
FROM orders
WHERE placed_at BETWEEN '2025-03-01' AND '2025-04-01'
ORDER BY placed_at, id;
