CREATE TABLE customers (
  id   int PRIMARY KEY,
  name text NOT NULL  -- not unique
);

CREATE TABLE orders (
  id          int PRIMARY KEY,
  customer_id int REFERENCES customers,  -- NULL for a guest
  status      text NOT NULL CHECK (status IN ('paid', 'shipped', 'cancelled'))
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  order_id   int NOT NULL REFERENCES orders,
  product_id int NOT NULL
);
