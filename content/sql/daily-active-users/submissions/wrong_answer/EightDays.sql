-- Wrong: seven days before the last day is the eighth day.
SELECT at::date AS day, COUNT(DISTINCT user_id) AS users
FROM logins
WHERE at >= :last_day - INTERVAL '7 days'
  AND at < :last_day + INTERVAL '1 day'
GROUP BY at::date;
