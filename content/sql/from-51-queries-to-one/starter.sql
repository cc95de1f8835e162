SELECT post_id, comment_id, body
FROM (
  SELECT p.id AS post_id, c.id AS comment_id, c.body,
         DENSE_RANK() OVER (ORDER BY p.created_at DESC, p.id DESC) AS place
  FROM posts p
  LEFT JOIN comments c ON c.post_id = p.id
) AS ranked
WHERE place <= :page_size
ORDER BY place, comment_id;
