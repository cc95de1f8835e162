CREATE TABLE payments (
  id         int PRIMARY KEY,
  cents      int NOT NULL CHECK (cents > 0),
  created_at timestamp NOT NULL
);
