-- Too much work: the subquery adds up the items of all customers.
CREATE INDEX ON orders (customer_id);
CREATE INDEX ON order_items (order_id);

SELECT COUNT(*), COALESCE(SUM(t.cents), 0)
FROM orders o
LEFT JOIN (SELECT order_id, SUM(quantity * unit_cents) AS cents FROM order_items GROUP BY order_id) AS t ON t.order_id = o.id
WHERE o.customer_id = :customer;
