SELECT o.id, COALESCE(c.name, 'Guest') AS name
FROM orders o
LEFT JOIN customers c ON c.id = o.customer_id;
