-- Wrong: ON UPDATE CASCADE lets both accounts change their currency in one statement.
ALTER TABLE accounts ADD CHECK (balance_cents >= 0), ADD UNIQUE (id, currency);

CREATE TABLE transfers (
  request_key text,
  sender_id   int,
  receiver_id int  NOT NULL,
  currency    text NOT NULL,
  cents       int  NOT NULL CHECK (cents > 0),
  PRIMARY KEY (sender_id, request_key),
  CHECK (sender_id <> receiver_id),
  FOREIGN KEY (sender_id, currency) REFERENCES accounts (id, currency) ON UPDATE CASCADE,
  FOREIGN KEY (receiver_id, currency) REFERENCES accounts (id, currency) ON UPDATE CASCADE
);
