CREATE TABLE rooms (
  id int PRIMARY KEY
);

CREATE TABLE guests (
  id int PRIMARY KEY
);
