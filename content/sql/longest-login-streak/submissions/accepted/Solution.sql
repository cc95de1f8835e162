WITH dates AS (
  SELECT DISTINCT user_id, at::date AS day
  FROM logins
), islands AS (
  SELECT user_id, day,
         day - ROW_NUMBER() OVER (PARTITION BY user_id ORDER BY day)::int AS island
  FROM dates
)
SELECT DISTINCT ON (user_id) user_id, COUNT(*) AS days, MIN(day) AS started_on
FROM islands
GROUP BY user_id, island
ORDER BY user_id, days DESC, started_on;
