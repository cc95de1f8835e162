-- Wrong: the limit counts comments, not posts.
CREATE INDEX ON posts (created_at, id);
CREATE INDEX ON comments (post_id);

SELECT p.id, c.id, c.body
FROM posts p
LEFT JOIN comments c ON c.post_id = p.id
ORDER BY p.created_at DESC, p.id DESC, c.id
LIMIT :page_size;
