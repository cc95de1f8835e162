-- Wrong: the joins pair every like with every comment.
SELECT p.id, COUNT(l.id) AS likes, COUNT(c.id) AS comments
FROM posts p
LEFT JOIN likes l ON l.post_id = p.id
LEFT JOIN comments c ON c.post_id = p.id
WHERE p.deleted_at IS NULL
GROUP BY p.id;
