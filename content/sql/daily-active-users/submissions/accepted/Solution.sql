SELECT at::date AS day, COUNT(DISTINCT user_id) AS users
FROM logins
WHERE at >= :last_day - INTERVAL '6 days'
  AND at < :last_day + INTERVAL '1 day'
GROUP BY at::date;
