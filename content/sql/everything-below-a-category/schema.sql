CREATE TABLE categories (
  id        int PRIMARY KEY,
  name      text NOT NULL,                                    -- not unique
  parent_id int REFERENCES categories CHECK (parent_id <> id) -- NULL at the top
);

CREATE TABLE products (
  id          int PRIMARY KEY,
  category_id int NOT NULL REFERENCES categories
);
