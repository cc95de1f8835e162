-- Right: finds the starts of sessions, and assigns each login to the latest start up to its time.
WITH starts AS MATERIALIZED (
  SELECT l.user_id, l.at
  FROM logins l
  WHERE NOT EXISTS (
    SELECT 1 FROM logins e WHERE e.user_id = l.user_id AND e.at < l.at AND e.at >= l.at - INTERVAL '30 minutes'
  )
), assigned AS (
  SELECT l.user_id, l.at, MAX(s.at) AS started_at
  FROM logins l
  JOIN starts s ON s.user_id = l.user_id AND s.at <= l.at
  GROUP BY l.id
)
SELECT user_id, started_at, MAX(at) AS ended_at, COUNT(*) AS logins
FROM assigned
GROUP BY user_id, started_at;
