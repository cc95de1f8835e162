INSERT INTO payments
SELECT 50000 + n, TIMESTAMP '2025-06-01' + n * INTERVAL '863.7 seconds', 500
FROM generate_series(1, 1000) AS n
