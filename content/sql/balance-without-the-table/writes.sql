INSERT INTO ledger
SELECT 60000 + n, 2 * n - 1, 500, TIMESTAMP '2025-01-01' + n * INTERVAL '1 minute'
FROM generate_series(1, 1000) AS n
