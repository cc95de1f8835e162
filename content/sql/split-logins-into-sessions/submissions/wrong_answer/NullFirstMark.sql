-- Wrong: the first login's mark is NULL, so it ends up in a session of its own.
WITH marked AS (
  SELECT user_id, at,
         (at - LAG(at) OVER (PARTITION BY user_id ORDER BY at) > INTERVAL '30 minutes')::int AS starts
  FROM logins
), numbered AS (
  SELECT user_id, at,
         SUM(starts) OVER (PARTITION BY user_id ORDER BY at) AS session
  FROM marked
)
SELECT user_id, MIN(at) AS started_at, MAX(at) AS ended_at, COUNT(*) AS logins
FROM numbered
GROUP BY user_id, session;
