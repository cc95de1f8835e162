CREATE TABLE logins (
  id      int PRIMARY KEY,
  user_id int NOT NULL,
  at      timestamp NOT NULL
);
