-- Wrong: divides by the number of rows instead of units.
SELECT p.id,
       ROUND(AVG(i.quantity * i.unit_cents), 2) AS average_cents
FROM products p
LEFT JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
