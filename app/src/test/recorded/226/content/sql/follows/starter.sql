CREATE TABLE follows (
  follower_id int,
  followed_id int
);
