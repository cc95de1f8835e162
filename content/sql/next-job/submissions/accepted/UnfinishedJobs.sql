-- Right: indexes all unfinished jobs, which are few enough to rank.
CREATE INDEX ON jobs (state) WHERE state <> 'done';

SELECT id, run_at
FROM (SELECT id, run_at, ROW_NUMBER() OVER (ORDER BY run_at, id) AS place FROM jobs WHERE state = 'waiting' AND run_at <= :now) AS due
WHERE place = 1;
