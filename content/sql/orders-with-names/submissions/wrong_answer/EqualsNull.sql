-- Wrong: = NULL is never true, so a guest's name stays NULL.
SELECT o.id, CASE WHEN c.name = NULL THEN 'Guest' ELSE c.name END AS name
FROM orders o
LEFT JOIN customers c ON c.id = o.customer_id;
