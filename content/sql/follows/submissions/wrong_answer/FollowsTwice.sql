-- Wrong: different IDs can hold the same pair.
CREATE TABLE follows (
  id          serial PRIMARY KEY,
  follower_id int NOT NULL,
  followed_id int NOT NULL,
  CONSTRAINT real_follower FOREIGN KEY (follower_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT real_followed FOREIGN KEY (followed_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT not_yourself CHECK (follower_id <> followed_id)
);
