-- Authors 1 to 40 are busy. Authors 61 to 100 wrote only the oldest posts.
INSERT INTO posts
SELECT n,
       CASE WHEN n <= 4000 THEN 61 ELSE 1 END + n * 7 % 40,
       TIMESTAMP '2024-01-01' + (n / 2 + n % 7 * 3) * INTERVAL '15 minutes',
       RPAD('Post ' || n, 160, '.')
FROM generate_series(1, 60000) AS n;

INSERT INTO follows
SELECT ROW_NUMBER() OVER (ORDER BY reader, k),
       reader,
       CASE WHEN reader = 50 OR reader > 50 AND k % 2 = 0 THEN 61 ELSE 1 END + (reader + k - 1) % 40
FROM generate_series(1, 300) AS reader, generate_series(1, 20) AS k
WHERE reader <= 60 OR reader > 100;
