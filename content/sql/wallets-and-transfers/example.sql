INSERT INTO transfers (request_key, sender_id, receiver_id, currency, cents) VALUES ('A', 1, 2, 'EUR', 500);
-- Refused: account 1 has already used this key.
INSERT INTO transfers (request_key, sender_id, receiver_id, currency, cents) VALUES ('A', 1, 2, 'EUR', 500);
INSERT INTO transfers (request_key, sender_id, receiver_id, currency, cents) VALUES ('B', 4, 5, 'USD', 500);
