-- Wrong: two namesakes can't be deleted at the same time.
CREATE TABLE users (
  id         int,
  team_id    int  NOT NULL,
  name       text NOT NULL,
  deleted_at timestamp,
  CONSTRAINT one_id PRIMARY KEY (id),
  CONSTRAINT real_team FOREIGN KEY (team_id) REFERENCES teams,
  UNIQUE NULLS NOT DISTINCT (team_id, name, deleted_at)
);
