-- Wrong: a customer's orders for different products wait for each other.
BEGIN;

SELECT pg_advisory_xact_lock(:customer);

SELECT stock FROM products WHERE id = :product FOR UPDATE;

INSERT INTO orders (customer_id, product_id, quantity)
SELECT :customer, id, :quantity
FROM products
WHERE id = :product AND stock >= :quantity;

UPDATE products
SET stock = stock - :quantity
WHERE id = :product AND stock >= :quantity;

COMMIT;
