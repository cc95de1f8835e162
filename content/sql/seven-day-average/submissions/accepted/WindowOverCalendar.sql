-- Right: with a row for every day, seven rows are seven days.
WITH RECURSIVE days AS (
  SELECT :first_day - 6 AS day
  UNION ALL
  SELECT day + 1 FROM days WHERE day < :last_day
), averages AS (
  SELECT d.day, AVG(COALESCE(SUM(p.cents), 0)) OVER (ORDER BY d.day ROWS 6 PRECEDING) AS cents
  FROM days d
  LEFT JOIN payments p ON p.created_at::date = d.day
  GROUP BY d.day
)
SELECT day, ROUND(cents, 2) AS average_cents
FROM averages
WHERE day >= :first_day
ORDER BY day DESC;
