-- Right: the index supplies the order and every column.
CREATE INDEX ON payments (created_at, id) INCLUDE (cents);

SELECT id, created_at, cents
FROM payments
WHERE created_at >= :day
  AND created_at < :day + INTERVAL '1 day'
ORDER BY created_at, id;
