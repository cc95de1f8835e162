WITH numbered AS (
  SELECT id, customer_id, placed_at,
         ROW_NUMBER() OVER (PARTITION BY customer_id ORDER BY placed_at DESC, id DESC) AS place
  FROM orders
)
SELECT c.name, o.id AS order_id, o.placed_at
FROM numbered o
JOIN customers c ON c.id = o.customer_id
WHERE o.place = 1;
