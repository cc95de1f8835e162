CREATE TABLE follows (
  id          int PRIMARY KEY,
  follower_id int NOT NULL,
  followed_id int NOT NULL,
  UNIQUE (follower_id, followed_id),
  CHECK (follower_id <> followed_id)
);

CREATE TABLE posts (
  id         int PRIMARY KEY,
  author_id  int NOT NULL,
  created_at timestamp NOT NULL,
  body       text NOT NULL
);
