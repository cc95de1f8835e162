-- Wrong: ignores the quantities.
SELECT p.id,
       ROUND(AVG(i.unit_cents), 2) AS average_cents
FROM products p
LEFT JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
