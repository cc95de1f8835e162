INSERT INTO jobs
SELECT n,
       CASE WHEN n > 49600 AND n % 10 = 0 THEN 'waiting' WHEN n > 49600 AND n % 40 = 1 THEN 'running' ELSE 'done' END,
       TIMESTAMP '2024-01-01' + n * INTERVAL '8 minutes'
FROM generate_series(1, 50000) AS n;
