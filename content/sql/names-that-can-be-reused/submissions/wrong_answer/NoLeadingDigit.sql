-- A name can start with a digit.
CREATE TABLE users (
  id         int,
  team_id    int  NOT NULL,
  name       text NOT NULL CHECK (name !~ '^[0-9]'),
  deleted_at timestamp,
  CONSTRAINT one_id PRIMARY KEY (id),
  CONSTRAINT real_team FOREIGN KEY (team_id) REFERENCES teams
);

CREATE UNIQUE INDEX one_active_name ON users (team_id, name) WHERE (deleted_at IS NULL);
