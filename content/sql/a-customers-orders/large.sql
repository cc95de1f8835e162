INSERT INTO customers SELECT n FROM generate_series(1, 5000) AS n;

INSERT INTO orders
SELECT n, CASE WHEN n % 750 = 0 THEN 1 WHEN n % 97 > 0 THEN 2 + n * 7919 % 4998 END
FROM generate_series(1, 30000) AS n;

INSERT INTO order_items
SELECT n, (n + 1) / 2, 1 + n % 3, 100 + n * 37 % 5000
FROM generate_series(1, 60000) AS n;
