-- Wrong: ranks two categories with the same name together.
SELECT category, product, stock
FROM (
  SELECT c.name AS category, p.name AS product, p.stock,
         DENSE_RANK() OVER (PARTITION BY c.name ORDER BY p.stock DESC) AS place
  FROM products p
  JOIN categories c ON c.id = p.category_id
) AS ranked
WHERE place <= 3;
