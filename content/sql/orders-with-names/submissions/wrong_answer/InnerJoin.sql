-- Wrong: an inner join drops the guests' orders.
SELECT o.id, COALESCE(c.name, 'Guest') AS name
FROM orders o
JOIN customers c ON c.id = o.customer_id;
