-- Without a separator, 1 and 11 give the same key as 11 and 1.
CREATE TABLE follows (
  follower_id int,
  followed_id int,
  CONSTRAINT only_once PRIMARY KEY (follower_id, followed_id),
  CONSTRAINT real_follower FOREIGN KEY (follower_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT real_followed FOREIGN KEY (followed_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT not_yourself CHECK (follower_id <> followed_id)
);

CREATE UNIQUE INDEX ON follows ((follower_id::text || followed_id::text));
