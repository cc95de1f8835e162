-- 100.50495 becomes 100.5050, and then 100.51.
SELECT p.id,
       ROUND((SUM(i.quantity * i.unit_cents)::numeric / SUM(i.quantity))::numeric(18, 4), 2) AS average_cents
FROM products p
LEFT JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
