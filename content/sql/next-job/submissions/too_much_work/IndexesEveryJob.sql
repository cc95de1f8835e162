-- Too much work: the query is fast, but every finished job updates the index.
CREATE INDEX ON jobs (state, run_at, id);

SELECT id, run_at
FROM jobs
WHERE state = 'waiting'
  AND run_at <= :now
ORDER BY run_at, id
LIMIT 1;
