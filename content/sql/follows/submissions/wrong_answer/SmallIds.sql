-- Wrong: smallint can't hold every user's ID.
CREATE TABLE follows (
  follower_id smallint REFERENCES users ON DELETE CASCADE,
  followed_id smallint REFERENCES users ON DELETE CASCADE,
  PRIMARY KEY (follower_id, followed_id),
  CHECK (follower_id <> followed_id)
);
