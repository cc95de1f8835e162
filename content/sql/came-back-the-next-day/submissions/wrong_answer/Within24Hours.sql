-- Wrong: the next calendar day isn't the next 24 hours.
WITH firsts AS (
  SELECT user_id, MIN(at)::date AS day, MIN(at) AS first_at
  FROM logins
  GROUP BY user_id
)
SELECT f.day,
       COUNT(DISTINCT f.user_id) AS new_users,
       COUNT(DISTINCT l.user_id) AS came_back
FROM firsts f
LEFT JOIN logins l ON l.user_id = f.user_id
  AND l.at > f.first_at
  AND l.at <= f.first_at + INTERVAL '1 day'
GROUP BY f.day;
