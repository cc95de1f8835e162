-- Wrong: COUNT(*) counts the row of NULLs that the outer join adds, so it's never 0.
SELECT c.id, c.name
FROM customers c
LEFT JOIN orders o ON o.customer_id = c.id
GROUP BY c.id
HAVING COUNT(*) = 0;
