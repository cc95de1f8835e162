-- Right: collects the IDs of each author's newest posts, then fetches those posts.
CREATE INDEX ON posts (author_id, created_at DESC, id DESC);

SELECT id, created_at, body
FROM posts
WHERE id IN (
  SELECT UNNEST(ARRAY(SELECT id FROM posts WHERE author_id = f.followed_id ORDER BY created_at DESC, id DESC LIMIT :page_size))
  FROM follows f
  WHERE f.follower_id = :reader
)
ORDER BY created_at DESC, id DESC
LIMIT :page_size;
