-- Wrong: merges follows between users who have the same names.
SELECT DISTINCT follower.name AS follower, followed.name AS followed
FROM follows f
JOIN users follower ON follower.id = f.follower_id
JOIN users followed ON followed.id = f.followed_id
WHERE follower.joined_on <= followed.joined_on;
