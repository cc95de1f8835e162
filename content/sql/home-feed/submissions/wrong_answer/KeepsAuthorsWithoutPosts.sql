-- Wrong: an author without posts adds a row of NULLs.
CREATE INDEX ON posts (author_id, created_at, id);

SELECT p.id, p.created_at, p.body
FROM follows f
LEFT JOIN LATERAL (
  SELECT id, created_at, body
  FROM posts
  WHERE author_id = f.followed_id
  ORDER BY created_at DESC, id DESC
  LIMIT :page_size
) AS p ON true
WHERE f.follower_id = :reader
ORDER BY p.created_at DESC, p.id DESC
LIMIT :page_size;
