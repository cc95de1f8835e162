-- Written as a migration that can run twice.
BEGIN;

CREATE EXTENSION IF NOT EXISTS "uuid-ossp";
DROP TABLE IF EXISTS follows;

CREATE TABLE follows (
  follower_id int,
  followed_id int,
  public_id   uuid DEFAULT uuid_generate_v4(),
  created_at  timestamptz DEFAULT now() CHECK (created_at <= now()),
  UNIQUE (created_at, public_id),
  CONSTRAINT only_once PRIMARY KEY (follower_id, followed_id),
  CONSTRAINT real_follower FOREIGN KEY (follower_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT real_followed FOREIGN KEY (followed_id) REFERENCES users ON DELETE CASCADE,
  CONSTRAINT not_yourself CHECK (follower_id <> followed_id)
);

COMMIT;
