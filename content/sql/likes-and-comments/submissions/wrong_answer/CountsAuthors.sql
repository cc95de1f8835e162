-- Wrong: counts commenters instead of comments.
SELECT p.id, COUNT(DISTINCT l.user_id) AS likes, COUNT(DISTINCT c.author_id) AS comments
FROM posts p
LEFT JOIN likes l ON l.post_id = p.id
LEFT JOIN comments c ON c.post_id = p.id
WHERE p.deleted_at IS NULL
GROUP BY p.id;
