-- Wrong: one guest's order puts NULL into the list, and NOT IN is then never true.
SELECT id, name
FROM customers
WHERE id NOT IN (SELECT customer_id FROM orders);
