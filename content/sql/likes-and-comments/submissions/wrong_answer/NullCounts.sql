-- Wrong: a post without a group gets NULL instead of 0.
SELECT p.id, l.likes, c.comments
FROM posts p
LEFT JOIN (SELECT post_id, COUNT(*) AS likes FROM likes GROUP BY post_id) l ON l.post_id = p.id
LEFT JOIN (SELECT post_id, COUNT(*) AS comments FROM comments GROUP BY post_id) c ON c.post_id = p.id
WHERE p.deleted_at IS NULL;
