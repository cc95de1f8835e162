-- Wrong: a lower ID doesn't mean an earlier day.
SELECT follower.name AS follower, followed.name AS followed
FROM follows f
JOIN users follower ON follower.id = f.follower_id
JOIN users followed ON followed.id = f.followed_id
WHERE follower.id <= followed.id;
