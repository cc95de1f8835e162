-- Wrong: it returns at most 100 comments per post.
CREATE INDEX ON posts (created_at, id);
CREATE INDEX ON comments (post_id, id);
SELECT p.id AS post_id, c.id AS comment_id, c.body
FROM (SELECT * FROM posts ORDER BY created_at DESC, id DESC LIMIT :page_size) p
LEFT JOIN LATERAL (SELECT * FROM comments WHERE post_id = p.id ORDER BY id LIMIT 100) c ON true
ORDER BY p.created_at DESC, p.id DESC, c.id;
