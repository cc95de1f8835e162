CREATE TABLE accounts (
  id            int PRIMARY KEY,
  balance_cents int NOT NULL
);
