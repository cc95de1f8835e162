-- Right: walks forward from every login date, one day at a time.
WITH RECURSIVE runs AS (
  SELECT user_id, at::date AS started_on, 1 AS days
  FROM logins
  UNION
  SELECT r.user_id, r.started_on, r.days + 1
  FROM runs r
  JOIN logins l ON l.user_id = r.user_id AND l.at::date = r.started_on + r.days
)
SELECT user_id, days, MIN(started_on) AS started_on
FROM (SELECT *, MAX(days) OVER (PARTITION BY user_id) AS longest FROM runs) AS compared
WHERE days = longest
GROUP BY user_id, days;
