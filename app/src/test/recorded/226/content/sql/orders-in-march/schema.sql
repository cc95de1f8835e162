CREATE TABLE orders (
  id        int PRIMARY KEY,
  placed_at timestamp NOT NULL  -- precise to the microsecond
);
