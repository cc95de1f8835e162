SELECT MAX(cents) AS cents
FROM payments
WHERE cents < (SELECT MAX(cents) FROM payments);
