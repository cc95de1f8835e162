-- Keeps the pairs for which no product in the category is missing.
SELECT c.customer_id, k.category_id
FROM (SELECT DISTINCT customer_id FROM orders) AS c
CROSS JOIN (SELECT DISTINCT category_id FROM products) AS k
WHERE NOT EXISTS (
  SELECT *
  FROM products p
  WHERE p.category_id = k.category_id
    AND NOT EXISTS (
      SELECT *
      FROM orders o
      JOIN order_items i ON i.order_id = o.id
      WHERE o.customer_id = c.customer_id AND o.status <> 'cancelled' AND i.product_id = p.id
    )
);
