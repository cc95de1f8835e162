-- Wrong: the second login can be on the first day, too.
SELECT day, COUNT(*) AS new_users, COUNT(*) FILTER (WHERE next_day = day + 1) AS came_back
FROM (
  SELECT at::date AS day, LEAD(at::date) OVER w AS next_day, ROW_NUMBER() OVER w AS n
  FROM logins
  WINDOW w AS (PARTITION BY user_id ORDER BY at)
) AS numbered
WHERE n = 1
GROUP BY day;
