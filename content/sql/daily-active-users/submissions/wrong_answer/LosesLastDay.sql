-- Wrong: a date means its midnight, so most of the last day is missing.
SELECT at::date AS day, COUNT(DISTINCT user_id) AS users
FROM logins
WHERE at >= :last_day - INTERVAL '6 days'
  AND at <= :last_day
GROUP BY at::date;
