-- Wrong: days without payments have no row, so seven rows aren't seven days.
SELECT day, average_cents
FROM (
  SELECT created_at::date AS day,
         ROUND(SUM(SUM(cents)) OVER (ORDER BY created_at::date ROWS 6 PRECEDING) / 7, 2) AS average_cents
  FROM payments
  GROUP BY created_at::date
) AS daily
WHERE day BETWEEN :first_day AND :last_day
ORDER BY day DESC;
