-- Wrong: users of different teams can share a name.
CREATE TABLE users (
  id         int,
  team_id    int  NOT NULL,
  name       text NOT NULL,
  deleted_at timestamp,
  CONSTRAINT one_id PRIMARY KEY (id),
  CONSTRAINT real_team FOREIGN KEY (team_id) REFERENCES teams
);

CREATE UNIQUE INDEX one_active_name ON users (name) WHERE (deleted_at IS NULL);
