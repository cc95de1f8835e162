CREATE TABLE ledger (
  id         int PRIMARY KEY,
  account_id int NOT NULL,
  cents      int NOT NULL,                        -- negative for money that leaves
  booked_at  timestamp NOT NULL
);
