CREATE TABLE customers (
  id   int PRIMARY KEY,
  name text NOT NULL                              -- not unique
);

CREATE TABLE orders (
  id             int PRIMARY KEY,
  customer_id    int REFERENCES customers,        -- NULL for a guest
  status         text NOT NULL CHECK (status IN ('paid', 'shipped', 'cancelled')),
  placed_at      timestamp NOT NULL,
  shipping_cents int CHECK (shipping_cents BETWEEN 0 AND 1000000)  -- NULL if the customer collects it
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  order_id   int NOT NULL REFERENCES orders,
  quantity   int NOT NULL CHECK (quantity BETWEEN 1 AND 100),
  unit_cents int NOT NULL CHECK (unit_cents BETWEEN 0 AND 1000000)
);
