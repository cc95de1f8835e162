-- Too much work: it fetches every post of the followed authors.
CREATE INDEX ON posts (author_id, created_at, id);

SELECT p.id, p.created_at, p.body
FROM follows f
JOIN posts p ON p.author_id = f.followed_id
WHERE f.follower_id = :reader
ORDER BY p.created_at DESC, p.id DESC
LIMIT :page_size;
