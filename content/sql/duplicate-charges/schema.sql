CREATE TABLE payments (
  id          int PRIMARY KEY,
  account_id  int NOT NULL,
  request_key text NOT NULL CHECK (request_key <> ''),
  status      text NOT NULL CHECK (status IN ('succeeded', 'failed', 'pending'))
);
