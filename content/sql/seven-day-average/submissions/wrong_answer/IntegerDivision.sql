-- Wrong: dividing two integers drops the fraction.
WITH days AS (
  SELECT generate_series(:first_day, :last_day, INTERVAL '1 day')::date AS day
)
SELECT d.day, ROUND(COALESCE(SUM(p.cents), 0) / 7, 2) AS average_cents
FROM days d
LEFT JOIN payments p ON p.created_at >= d.day - 6
  AND p.created_at < d.day + 1
GROUP BY d.day
ORDER BY d.day DESC;
