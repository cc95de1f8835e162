-- Right: subtracts the unwanted pairs as sets, then counts the paths of the rest.
WITH paths AS (
  SELECT a.follower_id AS user_id, b.followed_id AS suggested_id
  FROM follows a
  JOIN follows b ON b.follower_id = a.followed_id
), wanted AS (
  SELECT user_id, suggested_id FROM paths
  EXCEPT
  SELECT follower_id, followed_id FROM follows
  EXCEPT
  SELECT id, id FROM users
)
SELECT user_id, suggested_id, COUNT(*) AS connections
FROM wanted
JOIN paths USING (user_id, suggested_id)
GROUP BY user_id, suggested_id
UNION ALL
SELECT id, NULL, 0 FROM users WHERE id NOT IN (SELECT user_id FROM wanted);
