-- Wrong: of two jobs with the same time, it can return either.
CREATE INDEX ON jobs (run_at, id) WHERE state = 'waiting';

SELECT id, run_at
FROM jobs
WHERE state = 'waiting'
  AND run_at <= :now
ORDER BY run_at
LIMIT 1;
