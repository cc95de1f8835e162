CREATE TABLE payments (
  id         int PRIMARY KEY,
  account_id int NOT NULL,
  cents      int NOT NULL CHECK (cents BETWEEN 0 AND 100000000)
);
