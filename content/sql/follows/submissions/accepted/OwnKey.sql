-- Right: it has a key of its own, and a unique index for the pair.
CREATE TABLE follows (
  id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  follower_id bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  followed_id bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  created_at  timestamptz NOT NULL DEFAULT now(),
  CHECK (follower_id != followed_id)
);

CREATE UNIQUE INDEX ON follows (followed_id, follower_id);
