-- Right: it uses a domain, unique indexes and a key of its own.
CREATE DOMAIN amount AS bigint CHECK (VALUE >= 1);
CREATE UNIQUE INDEX ON accounts (currency, id);
ALTER TABLE accounts ADD CHECK (NOT balance_cents < 0);

CREATE TABLE transfers (
  id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  request_key varchar(64) NOT NULL,
  sender_id   bigint NOT NULL,
  receiver_id bigint NOT NULL CHECK (receiver_id <> sender_id),
  currency    char(3) NOT NULL,
  cents       amount NOT NULL,
  FOREIGN KEY (currency, sender_id) REFERENCES accounts (currency, id) ON UPDATE RESTRICT ON DELETE RESTRICT,
  FOREIGN KEY (currency, receiver_id) REFERENCES accounts (currency, id) DEFERRABLE INITIALLY DEFERRED
);

CREATE UNIQUE INDEX ON transfers (request_key, sender_id);
