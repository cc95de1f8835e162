CREATE TABLE posts (
  id         int PRIMARY KEY,
  deleted_at timestamp  -- NULL unless it's deleted
);

CREATE TABLE likes (
  id      int PRIMARY KEY,
  post_id int NOT NULL REFERENCES posts,
  user_id int NOT NULL,
  UNIQUE (post_id, user_id)
);

CREATE TABLE comments (
  id        int PRIMARY KEY,
  post_id   int NOT NULL REFERENCES posts,
  author_id int NOT NULL
);
