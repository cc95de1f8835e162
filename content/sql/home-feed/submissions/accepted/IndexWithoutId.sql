-- Right: PostgreSQL sorts the few ties itself.
CREATE INDEX ON posts (author_id, created_at DESC);

SELECT p.id, p.created_at, p.body
FROM follows f
CROSS JOIN LATERAL (
  SELECT id, created_at, body
  FROM posts
  WHERE author_id = f.followed_id
  ORDER BY created_at DESC, id DESC
  LIMIT :page_size
) AS p
WHERE f.follower_id = :reader
ORDER BY p.created_at DESC, p.id DESC
LIMIT :page_size;
