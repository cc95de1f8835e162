CREATE TABLE payments (
  id         int PRIMARY KEY,
  created_at timestamp NOT NULL,
  cents      int NOT NULL CHECK (cents BETWEEN 1 AND 100000000)
);
