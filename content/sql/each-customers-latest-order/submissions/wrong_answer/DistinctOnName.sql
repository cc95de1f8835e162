-- Wrong: merges two customers who have the same name.
SELECT DISTINCT ON (c.name) c.name, o.id AS order_id, o.placed_at
FROM customers c
JOIN orders o ON o.customer_id = c.id
ORDER BY c.name, o.placed_at DESC, o.id DESC;
