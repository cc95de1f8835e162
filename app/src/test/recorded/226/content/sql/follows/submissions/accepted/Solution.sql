CREATE TABLE follows (
  follower_id int,
  followed_id int,
  CONSTRAINT only_once PRIMARY KEY (follower_id, followed_id),
  CONSTRAINT real_follower FOREIGN KEY (follower_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT real_followed FOREIGN KEY (followed_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT not_yourself CHECK (follower_id <> followed_id)
);
