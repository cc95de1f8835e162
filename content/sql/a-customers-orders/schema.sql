CREATE TABLE customers (
  id int PRIMARY KEY
);

CREATE TABLE orders (
  id          int PRIMARY KEY,
  customer_id int REFERENCES customers            -- NULL for a guest
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  order_id   int NOT NULL REFERENCES orders,
  quantity   int NOT NULL,
  unit_cents int NOT NULL
);
