SELECT id, placed_at
FROM orders
WHERE placed_at >= '2025-03-01'
  AND placed_at < '2025-04-01'
ORDER BY placed_at, id;
