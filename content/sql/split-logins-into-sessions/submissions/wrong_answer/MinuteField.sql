-- Wrong: EXTRACT(minute …) ignores the hours and the seconds of a gap.
WITH marked AS (
  SELECT user_id, at,
         CASE
           WHEN EXTRACT(minute FROM at - LAG(at) OVER (PARTITION BY user_id ORDER BY at)) <= 30 THEN 0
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
