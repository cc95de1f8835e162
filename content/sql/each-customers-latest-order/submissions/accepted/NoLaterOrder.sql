-- Right: keeps an order if the same customer has no later one.
SELECT c.name, o.id AS order_id, o.placed_at
FROM customers c
JOIN orders o ON o.customer_id = c.id
WHERE NOT EXISTS (
  SELECT 1
  FROM orders later
  WHERE later.customer_id = c.id
    AND (later.placed_at, later.id) > (o.placed_at, o.id)
);
