-- Lets the joins multiply the rows, then counts each ID once.
SELECT p.id, COUNT(DISTINCT l.id) AS likes, COUNT(DISTINCT c.id) AS comments
FROM posts p
LEFT JOIN likes l ON l.post_id = p.id
LEFT JOIN comments c ON c.post_id = p.id
WHERE p.deleted_at IS NULL
GROUP BY p.id;
