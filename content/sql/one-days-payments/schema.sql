CREATE TABLE payments (
  id         int PRIMARY KEY,
  created_at timestamp NOT NULL,
  cents      int NOT NULL
);
