-- Right: builds each category's path from the top, and counts the paths that contain a category.
WITH RECURSIVE paths AS (
  SELECT id, ARRAY[id] AS path FROM categories WHERE parent_id IS NULL
  UNION ALL
  SELECT c.id, t.path || c.id FROM paths t JOIN categories c ON c.parent_id = t.id
)
SELECT c.id,
       (SELECT COUNT(*) FROM paths t WHERE c.id = ANY (t.path) AND t.id <> c.id) AS subcategories,
       (SELECT COUNT(*) FROM paths t JOIN products p ON p.category_id = t.id WHERE c.id = ANY (t.path)) AS products
FROM categories c;
