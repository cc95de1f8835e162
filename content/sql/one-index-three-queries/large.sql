INSERT INTO payments
SELECT n,
       CASE WHEN n % 2 = 0 THEN 1 ELSE 2 + n / 2 * 7919 % 1000 END,
       CASE WHEN n % 4000 = 6 OR n % 26 = 1 THEN 'pending' WHEN n % 11 = 0 THEN 'failed' ELSE 'succeeded' END,
       TIMESTAMP '2024-01-01' + n * INTERVAL '8 minutes'
FROM generate_series(1, 60000) AS n;
