CREATE INDEX ON payments (created_at);

SELECT id, created_at, cents
FROM payments
WHERE created_at >= :day
  AND created_at < :day + 1
ORDER BY created_at, id;
