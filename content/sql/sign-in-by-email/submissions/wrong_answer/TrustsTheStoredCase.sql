-- Wrong: stored addresses can have capital letters, too.
CREATE INDEX ON customers (email);

SELECT id, email
FROM customers
WHERE email = LOWER(:email);
