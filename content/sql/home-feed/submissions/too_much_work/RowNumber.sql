-- Too much work: the window reads every post of the followed authors.
CREATE INDEX ON posts (author_id, created_at, id);

SELECT id, created_at, body
FROM (
  SELECT p.*, ROW_NUMBER() OVER (PARTITION BY p.author_id ORDER BY p.created_at DESC, p.id DESC) AS place
  FROM follows f
  JOIN posts p ON p.author_id = f.followed_id
  WHERE f.follower_id = :reader
) AS ranked
WHERE place <= :page_size
ORDER BY created_at DESC, id DESC
LIMIT :page_size;
