-- Wrong: a size without payments gets no row.
SELECT CASE WHEN cents < 1000 THEN 'small' WHEN cents < 10000 THEN 'medium' ELSE 'large' END AS size, COUNT(*) AS payments
FROM payments
WHERE status = 'succeeded'
GROUP BY size;
