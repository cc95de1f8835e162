-- Wrong: both get the shared lock, and then each waits for the other.
BEGIN;

SELECT stock FROM products WHERE id = :product FOR SHARE;

INSERT INTO orders (customer_id, product_id, quantity)
SELECT :customer, id, :quantity
FROM products
WHERE id = :product AND stock >= :quantity;

UPDATE products
SET stock = stock - :quantity
WHERE id = :product AND stock >= :quantity;

COMMIT;
