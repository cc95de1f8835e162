CREATE TABLE messages (
  id          int PRIMARY KEY,
  sender_id   int NOT NULL,
  receiver_id int NOT NULL,
  sent_at     timestamp NOT NULL
);
