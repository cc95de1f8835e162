name: Follows
kind: schema
difficulty: easy
minutes: 10
chapter: Design the schema
order: 44
aliases: [many-to-many, junction table, on delete cascade]
observe: |
  SELECT 'users' AS "table", id::bigint AS user_id, NULL::bigint AS followed_id FROM users
  UNION ALL
  SELECT 'follows', follower_id::bigint, followed_id::bigint FROM follows
steps:
  follow: INSERT INTO follows (follower_id, followed_id) VALUES (:follower, :followed)
  unfollow: DELETE FROM follows WHERE follower_id = :follower AND followed_id = :followed
  follow someone else: UPDATE follows SET followed_id = :followed WHERE follower_id = :follower AND followed_id = :user
  delete a user: DELETE FROM users WHERE id = :user
values:
  follower: [1, 2, 3, 1, 2, 11, 2000000000]
  followed: [2, 1, 3, 2, 1, 11, 2000000000]
  user: [1, 2, 3, 1, 2, 2000000000]
nonsense:
  follower: [null, 999]
  followed: [null, 999]
rules:
  only_once: Nobody can follow the same user twice.
  real_follower: The follower must be a user who exists.
  real_followed: Only a user who exists can be followed.
  not_yourself: Users can't follow themselves.
hints:
  - Write one constraint for each rule. What identifies a row of this table?
  - A key can have two columns, and a `CHECK` can compare two columns of the same row.
  - By default, you can't delete a row that a foreign key refers to. `ON DELETE CASCADE` deletes the referencing rows along with it.
