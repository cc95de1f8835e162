CREATE TABLE accounts (
  id            int PRIMARY KEY,
  currency      text NOT NULL,                    -- three letters
  balance_cents int NOT NULL
);
