-- Right: a hash index is enough for equality, and upper case works as well as lower case.
CREATE INDEX ON customers USING hash (UPPER(email));

SELECT id, email
FROM customers
WHERE UPPER(email) = UPPER(:email);
