-- Wrong: overlooks products that nobody has ordered.
SELECT o.customer_id, p.category_id
FROM orders o
JOIN order_items i ON i.order_id = o.id
JOIN products p ON p.id = i.product_id
WHERE o.status <> 'cancelled'
  AND o.customer_id IS NOT NULL
GROUP BY o.customer_id, p.category_id
HAVING COUNT(DISTINCT p.id) = (
  SELECT COUNT(*)
  FROM products
  WHERE category_id = p.category_id
    AND id IN (SELECT product_id FROM order_items)
);
