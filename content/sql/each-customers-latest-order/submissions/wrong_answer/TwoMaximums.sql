-- Wrong: the highest ID and the latest time can come from different orders.
SELECT c.name, MAX(o.id) AS order_id, MAX(o.placed_at) AS placed_at
FROM customers c
JOIN orders o ON o.customer_id = c.id
GROUP BY c.id;
