CREATE TABLE payments (
  id    int PRIMARY KEY,
  cents int NOT NULL CHECK (cents BETWEEN 0 AND 100000000)
);
