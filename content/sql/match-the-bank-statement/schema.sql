CREATE TABLE payments (
  id    int PRIMARY KEY,
  cents int NOT NULL CHECK (cents BETWEEN 1 AND 100000000)
);

CREATE TABLE bank_lines (
  id         int PRIMARY KEY,
  payment_id int UNIQUE REFERENCES payments,  -- NULL if it belongs to no payment
  cents      int NOT NULL CHECK (cents BETWEEN -100000000 AND 100000000)
);
