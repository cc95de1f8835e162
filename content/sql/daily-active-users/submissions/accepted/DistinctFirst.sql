-- Reduces the logins to one row per user and day, then counts rows.
SELECT day, COUNT(*) AS users
FROM (SELECT DISTINCT user_id, DATE_TRUNC('day', at) AS day FROM logins) AS active
WHERE :last_day - day::date BETWEEN 0 AND 6
GROUP BY day;
