CREATE TABLE posts (
  id         int PRIMARY KEY,
  created_at timestamp NOT NULL
);

CREATE TABLE comments (
  id      int PRIMARY KEY,
  post_id int NOT NULL REFERENCES posts,
  body    text NOT NULL
);
