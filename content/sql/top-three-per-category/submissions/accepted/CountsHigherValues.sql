-- Right: keeps a product if fewer than three distinct values in its category are higher.
SELECT c.name AS category, p.name AS product, p.stock
FROM products p
JOIN categories c ON c.id = p.category_id
WHERE (SELECT COUNT(DISTINCT stock) FROM products WHERE category_id = p.category_id AND stock > p.stock) < 3;
