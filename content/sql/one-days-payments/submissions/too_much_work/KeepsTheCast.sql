-- Too much work: the cast hides the column from its index.
CREATE INDEX ON payments (created_at);

SELECT id, created_at, cents
FROM payments
WHERE created_at::date = :day
ORDER BY created_at, id;
