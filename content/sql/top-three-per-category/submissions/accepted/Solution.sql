WITH ranked AS (
  SELECT name, category_id, stock,
         DENSE_RANK() OVER (PARTITION BY category_id ORDER BY stock DESC) AS place
  FROM products
)
SELECT c.name AS category, p.name AS product, p.stock
FROM ranked p
JOIN categories c ON c.id = p.category_id
WHERE p.place <= 3;
