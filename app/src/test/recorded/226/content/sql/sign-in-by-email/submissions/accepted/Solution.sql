CREATE INDEX ON customers (LOWER(email));

SELECT id, email
FROM customers
WHERE LOWER(email) = LOWER(:email);
