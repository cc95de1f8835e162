CREATE TABLE accounts (
  id int PRIMARY KEY
);

CREATE TABLE payments (
  id         int PRIMARY KEY,
  account_id int NOT NULL REFERENCES accounts,
  status     text NOT NULL CHECK (status IN ('succeeded', 'failed', 'pending'))
);
