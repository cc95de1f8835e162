-- Wrong: the same number of orders isn't more.
WITH daily AS (
  SELECT placed_at::date AS day, COUNT(*) AS orders
  FROM orders
  GROUP BY placed_at::date
)
SELECT t.day, t.orders - COALESCE(y.orders, 0) AS increase
FROM daily t
LEFT JOIN daily y ON y.day = t.day - 1
WHERE t.orders >= COALESCE(y.orders, 0);
