INSERT INTO payments
SELECT n, TIMESTAMP '2024-01-01' + n * INTERVAL '863.7 seconds', 100 + n * 37 % 9000
FROM generate_series(1, 50000) AS n;
