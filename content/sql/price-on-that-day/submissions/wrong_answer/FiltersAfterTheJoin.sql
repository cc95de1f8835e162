-- Wrong: drops a product whose prices all start later.
SELECT DISTINCT ON (p.id) p.name, r.cents
FROM products p
LEFT JOIN prices r ON r.product_id = p.id
WHERE r.valid_from <= :day OR r.id IS NULL
ORDER BY p.id, r.valid_from DESC;
