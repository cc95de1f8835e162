SELECT id, email
FROM customers
WHERE LOWER(email) = LOWER(:email);
