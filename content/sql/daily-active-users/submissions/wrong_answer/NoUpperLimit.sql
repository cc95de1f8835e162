-- Wrong: includes logins after the last day.
SELECT at::date AS day, COUNT(DISTINCT user_id) AS users
FROM logins
WHERE at >= :last_day - INTERVAL '6 days'
GROUP BY at::date;
