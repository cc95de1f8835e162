BEGIN;

INSERT INTO orders (customer_id, product_id, quantity)
SELECT :customer, id, :quantity
FROM products
WHERE id = :product AND stock >= :quantity;

UPDATE products
SET stock = stock - :quantity
WHERE id = :product AND stock >= :quantity;

COMMIT;
