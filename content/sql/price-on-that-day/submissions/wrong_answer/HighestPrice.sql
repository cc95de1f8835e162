-- Wrong: the highest price isn't always the latest.
SELECT p.name, MAX(r.cents) AS cents
FROM products p
LEFT JOIN prices r ON r.product_id = p.id AND r.valid_from <= :day
GROUP BY p.id;
