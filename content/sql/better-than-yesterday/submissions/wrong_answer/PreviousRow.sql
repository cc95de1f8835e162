-- Wrong: after a day without orders, the previous row isn't the previous day.
SELECT day, increase
FROM (
  SELECT placed_at::date AS day, COUNT(*) - LAG(COUNT(*), 1, 0) OVER (ORDER BY placed_at::date) AS increase
  FROM orders
  GROUP BY placed_at::date
) AS daily
WHERE increase > 0;
