CREATE TABLE customers (
  id    int PRIMARY KEY,
  email text NOT NULL CHECK (email <> '')  -- as the customer typed it
);
