-- Wrong: merges two customers who have the same name.
SELECT c.name, COUNT(o.id) AS paid_orders
FROM customers c
LEFT JOIN orders o ON o.customer_id = c.id
  AND o.status = 'paid'
GROUP BY c.name;
