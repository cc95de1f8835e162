CREATE TABLE products (
  id   int PRIMARY KEY,
  name text NOT NULL  -- not unique
);

CREATE TABLE prices (
  id         int PRIMARY KEY,
  product_id int NOT NULL REFERENCES products,
  valid_from date NOT NULL,
  cents      int NOT NULL CHECK (cents BETWEEN 0 AND 100000000),
  UNIQUE (product_id, valid_from)
);
