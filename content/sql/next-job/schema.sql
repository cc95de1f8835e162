CREATE TABLE jobs (
  id     int PRIMARY KEY,
  state  text NOT NULL CHECK (state IN ('waiting', 'running', 'done')),
  run_at timestamp NOT NULL
);
