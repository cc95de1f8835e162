CREATE TABLE accounts (
  id int PRIMARY KEY
);

CREATE TABLE subscriptions (
  id         int PRIMARY KEY,
  account_id int NOT NULL REFERENCES accounts,
  starts_on  date NOT NULL,
  ends_on    date CHECK (ends_on >= starts_on)  -- NULL if it has no end
);
