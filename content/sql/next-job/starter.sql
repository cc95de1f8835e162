SELECT id, run_at
FROM jobs
WHERE state = 'waiting'
  AND run_at <= :now
ORDER BY run_at, id
LIMIT 1;
