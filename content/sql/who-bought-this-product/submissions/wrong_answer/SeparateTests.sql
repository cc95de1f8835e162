-- Wrong: the order with the product may be a cancelled one, as long as another order isn't.
SELECT name
FROM customers
WHERE id IN (SELECT customer_id FROM orders WHERE status <> 'cancelled')
  AND id IN (SELECT o.customer_id FROM orders o JOIN order_items i ON i.order_id = o.id WHERE i.product_id = :product_id);
