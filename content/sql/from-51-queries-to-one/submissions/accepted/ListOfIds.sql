-- Right: finds the IDs of the page, then joins as usual.
CREATE INDEX ON posts (created_at DESC);
CREATE INDEX ON comments (post_id, id) INCLUDE (body);

SELECT p.id, c.id, c.body
FROM posts p
LEFT JOIN comments c ON c.post_id = p.id
WHERE p.id IN (SELECT id FROM posts ORDER BY created_at DESC, id DESC LIMIT :page_size)
ORDER BY p.created_at DESC, p.id DESC, c.id;
