CREATE TABLE customers (
  id   int PRIMARY KEY,
  name text NOT NULL CHECK (name <> '')  -- not unique
);

CREATE TABLE orders (
  id          int PRIMARY KEY,
  customer_id int REFERENCES customers  -- NULL for a guest
);
