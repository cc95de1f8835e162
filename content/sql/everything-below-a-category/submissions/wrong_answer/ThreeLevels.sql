-- Wrong: a fixed number of joins misses deeper categories.
WITH pairs AS (
  SELECT id AS top_id, id AS below_id
  FROM categories
  UNION ALL
  SELECT parent_id, id FROM categories WHERE parent_id IS NOT NULL
  UNION ALL
  SELECT a.parent_id, b.id FROM categories a JOIN categories b ON b.parent_id = a.id WHERE a.parent_id IS NOT NULL
  UNION ALL
  SELECT a.parent_id, c.id
  FROM categories a
  JOIN categories b ON b.parent_id = a.id
  JOIN categories c ON c.parent_id = b.id
  WHERE a.parent_id IS NOT NULL
)
SELECT t.top_id AS id,
       COUNT(DISTINCT t.below_id) - 1 AS subcategories,
       COUNT(p.id) AS products
FROM pairs t
LEFT JOIN products p ON p.category_id = t.below_id
GROUP BY t.top_id;
