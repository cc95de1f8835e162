CREATE TABLE transfers (
  request_key text,
  sender_id   int,
  receiver_id int,
  currency    text,
  cents       int
);
