-- The same pair gets a new key whenever the time differs.
CREATE TABLE follows (
  follower_id int,
  followed_id int,
  created_at  timestamptz DEFAULT now(),
  CONSTRAINT only_once PRIMARY KEY (follower_id, followed_id, created_at),
  CONSTRAINT real_follower FOREIGN KEY (follower_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT real_followed FOREIGN KEY (followed_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT not_yourself CHECK (follower_id <> followed_id)
);
