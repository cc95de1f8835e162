-- Wrong: keeps every customer instead of every order.
SELECT o.id, COALESCE(c.name, 'Guest') AS name
FROM customers c
LEFT JOIN orders o ON c.id = o.customer_id;
