CREATE INDEX ON payments ((created_at::date));

SELECT id, created_at, cents
FROM payments
WHERE created_at::date = :day
ORDER BY created_at, id;
