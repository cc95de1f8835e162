-- Wrong: counts cancelled orders.
SELECT c.name
FROM customers c
WHERE EXISTS (
  SELECT *
  FROM orders o
  JOIN order_items i ON i.order_id = o.id
  WHERE o.customer_id = c.id
    AND i.product_id = :product_id
);
