CREATE TABLE customers (
  id   int PRIMARY KEY,
  name text NOT NULL                              -- not unique
);

CREATE TABLE orders (
  id             int PRIMARY KEY,
  customer_id    int REFERENCES customers,        -- NULL for a guest
  status         text NOT NULL CHECK (status IN ('paid', 'shipped', 'cancelled')),
  placed_at      timestamp NOT NULL,
  shipping_cents int CHECK (shipping_cents >= 0)  -- NULL if it's picked up
);

CREATE TABLE order_items (
  id         int PRIMARY KEY,
  order_id   int NOT NULL REFERENCES orders,
  quantity   int NOT NULL CHECK (quantity > 0),
  unit_cents int NOT NULL CHECK (unit_cents >= 0)
);
