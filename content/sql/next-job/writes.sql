INSERT INTO jobs
SELECT 50000 + n, CASE WHEN n % 50 = 0 THEN 'waiting' ELSE 'done' END, TIMESTAMP '2025-01-01' + n * INTERVAL '1 minute'
FROM generate_series(1, 1000) AS n
