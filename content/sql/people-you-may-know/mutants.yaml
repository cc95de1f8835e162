- mutant: LEFT JOIN follows b ON b.follower_id = a.followed_id
  reason: the WHERE clause drops the rows in which b is NULL
