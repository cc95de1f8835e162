CREATE TABLE payments (
  id         int PRIMARY KEY,
  status     text NOT NULL CHECK (status IN ('succeeded', 'failed', 'pending')),
  cents      int NOT NULL CHECK (cents BETWEEN 1 AND 100000000),
  created_at timestamp NOT NULL
);
