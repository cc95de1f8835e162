-- Wrong: returns every streak that ties for the longest.
WITH dates AS (
  SELECT DISTINCT user_id, at::date AS day
  FROM logins
), islands AS (
  SELECT user_id, day,
         day - ROW_NUMBER() OVER (PARTITION BY user_id ORDER BY day)::int AS island
  FROM dates
)
SELECT user_id, days, started_on
FROM (
  SELECT user_id, COUNT(*) AS days, MIN(day) AS started_on,
         RANK() OVER (PARTITION BY user_id ORDER BY COUNT(*) DESC) AS place
  FROM islands
  GROUP BY user_id, island
) AS streaks
WHERE place = 1;
