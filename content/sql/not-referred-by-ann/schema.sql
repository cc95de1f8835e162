CREATE TABLE customers (
  id          int PRIMARY KEY,
  name        text NOT NULL,            -- not unique
  referred_by int REFERENCES customers  -- NULL if nobody referred them
);
