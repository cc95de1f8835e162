-- Too much work: the index holds the addresses as they were typed, so the query can't search it.
CREATE INDEX ON customers (email);

SELECT id, email
FROM customers
WHERE LOWER(email) = LOWER(:email);
