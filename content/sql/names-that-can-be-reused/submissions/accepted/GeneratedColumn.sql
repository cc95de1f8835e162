-- Right: a deleted user's active name is NULL, and NULLs never clash.
CREATE TABLE users (
  id          bigint PRIMARY KEY,
  team_id     int NOT NULL REFERENCES teams ON DELETE RESTRICT,
  name        varchar(30) NOT NULL,
  deleted_at  timestamptz,
  active_name text GENERATED ALWAYS AS (CASE WHEN deleted_at IS NULL THEN name END) STORED,
  UNIQUE (team_id, active_name)
);
