-- Wrong: NULLs differ, so two active users can share a name.
CREATE TABLE users (
  id         int,
  team_id    int  NOT NULL,
  name       text NOT NULL,
  deleted_at timestamp,
  CONSTRAINT one_id PRIMARY KEY (id),
  CONSTRAINT real_team FOREIGN KEY (team_id) REFERENCES teams,
  UNIQUE (team_id, name, deleted_at)
);
