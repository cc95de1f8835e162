INSERT INTO posts
SELECT n, TIMESTAMP '2024-01-01' + (n / 2 + n % 7 * 3) * INTERVAL '30 minutes'
FROM generate_series(1, 30000) AS n;

-- Every fifth post has no comments.
INSERT INTO comments
SELECT n, post + (post % 5 = 0)::int, 'Comment ' || n
FROM generate_series(1, 60000) AS n, LATERAL (SELECT n * 7919 % 30000 AS post) AS p;
