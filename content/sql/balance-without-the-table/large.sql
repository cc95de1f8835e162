INSERT INTO ledger
SELECT n,
       CASE WHEN n % 40 < 5 THEN 1 + n % 40 ELSE 6 + n * 7919 % 1999 END,
       n * 37 % 9001 - 4000,
       TIMESTAMP '2024-01-01' + n * INTERVAL '8 minutes'
FROM generate_series(1, 60000) AS n;
