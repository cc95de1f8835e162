-- Wrong: dividing two integers drops the fraction.
SELECT p.id,
       ROUND(SUM(i.quantity * i.unit_cents) / SUM(i.quantity), 2) AS average_cents
FROM products p
LEFT JOIN order_items i ON i.product_id = p.id
GROUP BY p.id;
