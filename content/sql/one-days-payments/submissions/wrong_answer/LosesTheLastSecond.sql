-- Wrong: a payment can come after 23:59:59.
CREATE INDEX ON payments (created_at);

SELECT id, created_at, cents
FROM payments
WHERE created_at BETWEEN :day AND :day + TIME '23:59:59'
ORDER BY created_at, id;
