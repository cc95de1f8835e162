INSERT INTO payments
SELECT 60000 + n, n, (ARRAY['succeeded', 'failed', 'pending'])[1 + n % 3], TIMESTAMP '2025-01-01' + n * INTERVAL '1 minute'
FROM generate_series(1, 1000) AS n
