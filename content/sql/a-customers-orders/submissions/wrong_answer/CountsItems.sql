-- Wrong: an order counts once for each of its items.
CREATE INDEX ON orders (customer_id);
CREATE INDEX ON order_items (order_id);

SELECT COUNT(*) AS orders,
       COALESCE(SUM(i.quantity * i.unit_cents), 0) AS total_cents
FROM orders o
LEFT JOIN order_items i ON i.order_id = o.id
WHERE o.customer_id = :customer;
