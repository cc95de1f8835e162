CREATE TABLE products (
  id    int PRIMARY KEY,
  name  text NOT NULL,
  stock int NOT NULL
);

CREATE TABLE orders (
  id          serial PRIMARY KEY,
  customer_id int NOT NULL,
  product_id  int NOT NULL REFERENCES products,
  quantity    int NOT NULL
);
