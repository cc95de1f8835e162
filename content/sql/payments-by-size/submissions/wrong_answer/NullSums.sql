-- Wrong: SUM returns NULL if no payment succeeded.
WITH amounts AS (SELECT cents FROM payments WHERE status = 'succeeded')
SELECT 'small' AS size, SUM(CASE WHEN cents < 1000 THEN 1 ELSE 0 END) AS payments FROM amounts
UNION ALL
SELECT 'medium', SUM(CASE WHEN cents BETWEEN 1000 AND 9999 THEN 1 ELSE 0 END) FROM amounts
UNION ALL
SELECT 'large', SUM(CASE WHEN cents >= 10000 THEN 1 ELSE 0 END) FROM amounts;
