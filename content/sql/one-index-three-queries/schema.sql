CREATE TABLE payments (
  id         int PRIMARY KEY,
  account_id int NOT NULL,
  status     text NOT NULL CHECK (status IN ('succeeded', 'failed', 'pending')),
  created_at timestamp NOT NULL
);
