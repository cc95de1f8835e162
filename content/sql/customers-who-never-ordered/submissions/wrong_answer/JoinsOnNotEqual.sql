-- Wrong: finds the customers for whom someone else's order exists.
SELECT DISTINCT c.id, c.name
FROM customers c
JOIN orders o ON o.customer_id <> c.id;
