WITH taken AS (
  UPDATE products
  SET stock = stock - :quantity
  WHERE id = :product AND stock >= :quantity
  RETURNING id
)
INSERT INTO orders (customer_id, product_id, quantity)
SELECT :customer, id, :quantity FROM taken;
