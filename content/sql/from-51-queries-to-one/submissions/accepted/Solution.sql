CREATE INDEX ON posts (created_at, id);
CREATE INDEX ON comments (post_id);

SELECT p.id AS post_id, c.id AS comment_id, c.body
FROM (
  SELECT id, created_at
  FROM posts
  ORDER BY created_at DESC, id DESC
  LIMIT :page_size
) AS p
LEFT JOIN comments c ON c.post_id = p.id
ORDER BY p.created_at DESC, p.id DESC, c.id;
