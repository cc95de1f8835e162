CREATE TABLE payments (
  id    int PRIMARY KEY,
  cents int NOT NULL CHECK (cents > 0)
);

CREATE TABLE bank_lines (
  id         int PRIMARY KEY,
  payment_id int UNIQUE REFERENCES payments,  -- NULL if it belongs to no payment
  cents      int NOT NULL                     -- can be 0 or negative
);
