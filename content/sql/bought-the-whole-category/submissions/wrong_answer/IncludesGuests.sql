-- Wrong: treats all guests as one customer.
SELECT o.customer_id, p.category_id
FROM orders o
JOIN order_items i ON i.order_id = o.id
JOIN products p ON p.id = i.product_id
WHERE o.status <> 'cancelled'
GROUP BY o.customer_id, p.category_id
HAVING COUNT(DISTINCT p.id) = (
  SELECT COUNT(*)
  FROM products
  WHERE category_id = p.category_id
);
