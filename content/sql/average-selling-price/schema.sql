CREATE TABLE products (
  id int PRIMARY KEY
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  product_id int NOT NULL REFERENCES products,
  quantity   int NOT NULL CHECK (quantity > 0),
  unit_cents int NOT NULL CHECK (unit_cents >= 0)
);
