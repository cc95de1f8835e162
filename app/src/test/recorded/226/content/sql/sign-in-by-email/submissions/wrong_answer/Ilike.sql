-- Wrong: an underscore in the address matches any character.
CREATE INDEX ON customers (LOWER(email));

SELECT id, email
FROM customers
WHERE email ILIKE :email;
