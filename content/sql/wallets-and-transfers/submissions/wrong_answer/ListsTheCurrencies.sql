-- Wrong: it allows only three currencies.
ALTER TABLE accounts ADD CHECK (balance_cents >= 0), ADD UNIQUE (id, currency);
CREATE TABLE transfers (
  request_key text NOT NULL,
  sender_id int NOT NULL,
  receiver_id int NOT NULL,
  currency text NOT NULL CHECK (currency IN ('EUR','USD','GBP')),
  cents int NOT NULL CHECK (cents > 0),
  PRIMARY KEY (sender_id, request_key),
  CHECK (sender_id <> receiver_id),
  FOREIGN KEY (sender_id, currency) REFERENCES accounts (id, currency),
  FOREIGN KEY (receiver_id, currency) REFERENCES accounts (id, currency)
);
