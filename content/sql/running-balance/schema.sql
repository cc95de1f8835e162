CREATE TABLE ledger (
  id         int PRIMARY KEY,
  account_id int NOT NULL,
  cents      int NOT NULL CHECK (cents BETWEEN -100000000 AND 100000000),  -- negative for a withdrawal
  booked_at  timestamp NOT NULL
);
