-- Wrong: still drops a customer who has orders, but no paid ones.
SELECT c.name, COUNT(o.id) AS paid_orders
FROM customers c
LEFT JOIN orders o ON o.customer_id = c.id
WHERE o.status = 'paid' OR o.status IS NULL
GROUP BY c.id, c.name;
