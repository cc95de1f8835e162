-- Wrong: the first of a month doesn't follow day 0.
WITH daily AS (
  SELECT placed_at::date AS day, COUNT(*) AS orders
  FROM orders
  GROUP BY placed_at::date
)
SELECT t.day, t.orders - COALESCE(y.orders, 0) AS increase
FROM daily t
LEFT JOIN daily y ON DATE_TRUNC('month', y.day) = DATE_TRUNC('month', t.day)
  AND EXTRACT(day FROM y.day) = EXTRACT(day FROM t.day) - 1
WHERE t.orders > COALESCE(y.orders, 0);
