-- Wrong: the second buyer gives up, although there is enough for both.
WITH taken AS (
  UPDATE products
  SET stock = stock - :quantity
  WHERE id IN (SELECT id FROM products WHERE id = :product FOR UPDATE SKIP LOCKED) AND stock >= :quantity
  RETURNING id
)
INSERT INTO orders (customer_id, product_id, quantity)
SELECT :customer, id, :quantity FROM taken;
