-- Wrong: COUNT skips only NULL, so it counts false, too.
SELECT c.name, COUNT(o.status = 'paid') AS paid_orders
FROM customers c
LEFT JOIN orders o ON o.customer_id = c.id
GROUP BY c.id, c.name;
