CREATE TABLE users (
  id        int PRIMARY KEY,
  name      text NOT NULL,  -- not unique
  joined_on date NOT NULL
);

CREATE TABLE follows (
  id          int PRIMARY KEY,
  follower_id int NOT NULL REFERENCES users,
  followed_id int NOT NULL REFERENCES users,
  UNIQUE (follower_id, followed_id),
  CHECK (follower_id <> followed_id)
);
