-- Too much work: the index and the query use different expressions.
CREATE INDEX ON customers (LOWER(email));

SELECT id, email
FROM customers
WHERE UPPER(email) = UPPER(:email);
