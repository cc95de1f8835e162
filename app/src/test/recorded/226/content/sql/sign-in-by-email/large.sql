INSERT INTO customers
SELECT n,
       CASE WHEN n % 1000 = 0 THEN 'CUSTOMER_' || n - 1 WHEN n % 3 = 0 THEN 'Customer_' || n ELSE 'customer_' || n END || '@example.com'
FROM generate_series(1, 50000) AS n;
