-- Wrong: counts exactly 10,000 cents as both medium and large.
SELECT 'small' AS size, COUNT(*) AS payments FROM payments WHERE status = 'succeeded' AND cents < 1000
UNION ALL
SELECT 'medium', COUNT(*) FROM payments WHERE status = 'succeeded' AND cents BETWEEN 1000 AND 10000
UNION ALL
SELECT 'large', COUNT(*) FROM payments WHERE status = 'succeeded' AND cents >= 10000;
