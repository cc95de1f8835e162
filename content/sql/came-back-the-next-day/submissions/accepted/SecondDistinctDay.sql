-- Right: checks whether each user's second distinct date follows the first.
SELECT days[1] AS day, COUNT(*) AS new_users, COUNT(*) FILTER (WHERE days[2] = days[1] + 1) AS came_back
FROM (SELECT ARRAY_AGG(DISTINCT at::date ORDER BY at::date) AS days FROM logins GROUP BY user_id) AS users
GROUP BY days[1];
