-- Wrong: attaches each alias to the other one's column.
SELECT follower.name AS follower, followed.name AS followed
FROM follows f
JOIN users follower ON follower.id = f.followed_id
JOIN users followed ON followed.id = f.follower_id
WHERE follower.joined_on <= followed.joined_on;
