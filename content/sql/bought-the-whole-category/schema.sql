CREATE TABLE products (
  id          int PRIMARY KEY,
  category_id int NOT NULL
);

CREATE TABLE orders (
  id          int PRIMARY KEY,
  customer_id int,  -- NULL for a guest
  status      text NOT NULL CHECK (status IN ('paid', 'shipped', 'cancelled'))
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  order_id   int NOT NULL REFERENCES orders,
  product_id int NOT NULL REFERENCES products
);
