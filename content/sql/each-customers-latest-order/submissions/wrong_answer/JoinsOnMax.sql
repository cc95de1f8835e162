-- Wrong: returns every order that ties for the latest time.
SELECT c.name, o.id AS order_id, o.placed_at
FROM customers c
JOIN orders o ON o.customer_id = c.id
WHERE o.placed_at = (SELECT MAX(placed_at) FROM orders WHERE customer_id = c.id);
