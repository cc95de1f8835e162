-- Arithmetic instead of random(), so that the data is the same everywhere.
INSERT INTO customers SELECT n, 'Customer ' || n FROM generate_series(1, 10000) AS n;

INSERT INTO orders
SELECT n,
       CASE WHEN n % 17 > 0 THEN 1 + n * 7919 % 10000 END,
       CASE WHEN n % 4000 = 7 THEN 'cancelled' WHEN n % 9 = 0 THEN 'paid' ELSE 'shipped' END,
       CASE WHEN n % 10 = 3 THEN TIMESTAMP '2024-06-01' ELSE TIMESTAMP '2024-01-01' + n * INTERVAL '7 minutes' END
FROM generate_series(1, 100000) AS n;
