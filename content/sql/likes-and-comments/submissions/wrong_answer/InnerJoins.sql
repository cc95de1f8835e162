-- Wrong: drops posts without likes or without comments.
SELECT p.id, COUNT(DISTINCT l.id) AS likes, COUNT(DISTINCT c.id) AS comments
FROM posts p
JOIN likes l ON l.post_id = p.id
JOIN comments c ON c.post_id = p.id
WHERE p.deleted_at IS NULL
GROUP BY p.id;
