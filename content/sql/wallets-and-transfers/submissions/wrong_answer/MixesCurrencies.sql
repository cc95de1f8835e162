-- Wrong: a plain foreign key doesn't check the currency.
ALTER TABLE accounts ADD CONSTRAINT no_debt CHECK (balance_cents >= 0);

CREATE TABLE transfers (
  request_key text NOT NULL,
  sender_id   int  NOT NULL,
  receiver_id int  NOT NULL,
  currency    text NOT NULL,
  cents       int  NOT NULL,
  CONSTRAINT once_per_request UNIQUE (sender_id, request_key),
  CONSTRAINT real_sender FOREIGN KEY (sender_id) REFERENCES accounts,
  CONSTRAINT real_receiver FOREIGN KEY (receiver_id) REFERENCES accounts,
  CONSTRAINT two_accounts CHECK (sender_id <> receiver_id),
  CONSTRAINT positive_amount CHECK (cents > 0)
);
