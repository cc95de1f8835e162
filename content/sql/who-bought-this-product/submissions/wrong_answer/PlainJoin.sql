-- Wrong: repeats a customer for every purchase.
SELECT c.name
FROM customers c
JOIN orders o ON o.customer_id = c.id
JOIN order_items i ON i.order_id = o.id
WHERE o.status <> 'cancelled'
  AND i.product_id = :product_id;
