WITH RECURSIVE pairs AS (
  SELECT id AS top_id, id AS below_id
  FROM categories
  UNION ALL
  SELECT t.top_id, c.id
  FROM pairs t
  JOIN categories c ON c.parent_id = t.below_id
)
SELECT t.top_id AS id,
       COUNT(DISTINCT t.below_id) - 1 AS subcategories,
       COUNT(p.id) AS products
FROM pairs t
LEFT JOIN products p ON p.category_id = t.below_id
GROUP BY t.top_id;
