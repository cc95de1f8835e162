-- Right: each order adds 1 to its own day and subtracts 1 from the next.
SELECT placed_at::date + shift AS day, SUM(change) AS increase
FROM orders
CROSS JOIN (VALUES (0, 1), (1, -1)) AS effects (shift, change)
GROUP BY 1
HAVING SUM(change) > 0;
