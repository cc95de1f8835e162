-- Wrong: drops the users who didn't come back.
WITH firsts AS (
  SELECT user_id, MIN(at)::date AS day
  FROM logins
  GROUP BY user_id
)
SELECT f.day,
       COUNT(DISTINCT f.user_id) AS new_users,
       COUNT(DISTINCT l.user_id) AS came_back
FROM firsts f
JOIN logins l ON l.user_id = f.user_id
  AND l.at::date = f.day + 1
GROUP BY f.day;
