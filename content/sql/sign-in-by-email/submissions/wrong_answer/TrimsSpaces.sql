-- Wrong: it also ignores spaces, which must match.
CREATE INDEX ON customers (LOWER(TRIM(email)));
SELECT id, email
FROM customers WHERE LOWER(TRIM(email)) = LOWER(TRIM(:email));
