-- Wrong: reports an unsold product as free.
SELECT p.id,
       COALESCE(ROUND(SUM(i.quantity * i.unit_cents)::numeric / SUM(i.quantity), 2), 0) AS average_cents
FROM products p
LEFT JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
