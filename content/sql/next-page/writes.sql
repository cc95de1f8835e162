INSERT INTO orders
SELECT 100000 + n, n, (ARRAY['paid', 'shipped', 'cancelled'])[1 + n % 3], TIMESTAMP '2025-06-01' + n * INTERVAL '1 minute'
FROM generate_series(1, 1000) AS n
