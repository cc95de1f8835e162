CREATE TABLE categories (
  id   int PRIMARY KEY,
  name text NOT NULL          -- not unique
);

CREATE TABLE products (
  id          int PRIMARY KEY,
  name        text NOT NULL,  -- not unique
  category_id int NOT NULL REFERENCES categories,
  stock       int NOT NULL CHECK (stock BETWEEN 0 AND 100000000)
);
