-- Wrong: adds a row for each customer without orders.
SELECT o.id, COALESCE(c.name, 'Guest') AS name
FROM orders o
FULL JOIN customers c ON c.id = o.customer_id;
