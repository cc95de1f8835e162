CREATE TABLE products (
  id int PRIMARY KEY
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  product_id int NOT NULL REFERENCES products,
  quantity   int NOT NULL CHECK (quantity BETWEEN 1 AND 100),
  unit_cents int NOT NULL CHECK (unit_cents BETWEEN 0 AND 1000000)
);
