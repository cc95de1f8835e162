-- Wrong: an index never filters a query's result, so this returns finished jobs, too.
CREATE INDEX ON jobs (run_at, id) WHERE state = 'waiting';

SELECT id, run_at
FROM jobs
WHERE run_at <= :now
ORDER BY run_at, id
LIMIT 1;
