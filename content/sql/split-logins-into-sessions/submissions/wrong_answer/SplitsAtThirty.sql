-- Wrong: a gap of exactly 30 minutes doesn't start a session.
WITH marked AS (
  SELECT user_id, at,
         CASE
           WHEN at - LAG(at) OVER (PARTITION BY user_id ORDER BY at) < INTERVAL '30 minutes' THEN 0
           ELSE 1
         END AS starts
  FROM logins
), numbered AS (
  SELECT user_id, at,
         SUM(starts) OVER (PARTITION BY user_id ORDER BY at) AS session
  FROM marked
)
SELECT user_id, MIN(at) AS started_at, MAX(at) AS ended_at, COUNT(*) AS logins
FROM numbered
GROUP BY user_id, session;
