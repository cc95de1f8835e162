-- Wrong: drops products that have never sold.
SELECT p.id,
       ROUND(SUM(i.quantity * i.unit_cents)::numeric / SUM(i.quantity), 2) AS average_cents
FROM products p
JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
