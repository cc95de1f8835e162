INSERT INTO posts
SELECT 60000 + n, 1 + n % 40, TIMESTAMP '2025-01-01' + n * INTERVAL '1 minute', RPAD('Post ' || 60000 + n, 160, '.')
FROM generate_series(1, 1000) AS n
