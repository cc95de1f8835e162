-- Too much work: it passes all the finished jobs before it finds a waiting one.
CREATE INDEX ON jobs (run_at, id);

SELECT id, run_at
FROM jobs
WHERE state = 'waiting'
  AND run_at <= :now
ORDER BY run_at, id
LIMIT 1;
