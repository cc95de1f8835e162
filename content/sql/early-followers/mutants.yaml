- mutant: LEFT JOIN users follower ON follower.id = f.follower_id
  reason: every follow has a follower
- mutant: LEFT JOIN users followed ON followed.id = f.followed_id
  reason: every follow has a followed user
