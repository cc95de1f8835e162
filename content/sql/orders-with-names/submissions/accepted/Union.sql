-- Lists customers' orders and guests' orders separately.
SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer_id
UNION ALL
SELECT id, 'Guest' FROM orders WHERE customer_id IS NULL;
