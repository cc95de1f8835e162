WITH paths AS (
  SELECT a.follower_id AS user_id, b.followed_id AS suggested_id
  FROM follows a
  JOIN follows b ON b.follower_id = a.followed_id
  WHERE b.followed_id <> a.follower_id
    AND NOT EXISTS (
      SELECT *
      FROM follows f
      WHERE f.follower_id = a.follower_id
        AND f.followed_id = b.followed_id
    )
)
SELECT u.id AS user_id, p.suggested_id, COUNT(p.suggested_id) AS connections
FROM users u
LEFT JOIN paths p ON p.user_id = u.id
GROUP BY u.id, p.suggested_id;
