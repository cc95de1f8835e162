CREATE TABLE users (
  id         int,
  team_id    int,
  name       text,
  deleted_at timestamp
);
