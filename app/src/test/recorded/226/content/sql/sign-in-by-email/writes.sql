INSERT INTO customers
SELECT 50000 + n, 'Customer_' || 47 * n || '@example.org'
FROM generate_series(1, 1000) AS n
