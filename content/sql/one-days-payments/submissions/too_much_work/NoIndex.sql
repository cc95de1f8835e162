-- Too much work: the range has no index to use.
SELECT id, created_at, cents
FROM payments
WHERE created_at >= :day
  AND created_at < :day + 1
ORDER BY created_at, id;
