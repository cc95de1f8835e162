WITH placed AS (
  INSERT INTO orders SELECT 30000 + n, 7 * n FROM generate_series(1, 500) AS n RETURNING id
)
INSERT INTO order_items SELECT 30000 + id, id, 1, 500 FROM placed
