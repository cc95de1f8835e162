-- Groups by year and month, and sums CASE expressions.
SELECT MAKE_DATE(y, m, 1) AS month,
       COUNT(*) AS payments,
       SUM(CASE WHEN status = 'succeeded' THEN 1 ELSE 0 END) AS succeeded,
       SUM(CASE WHEN status = 'succeeded' THEN cents ELSE 0 END) AS succeeded_cents
FROM (SELECT status, cents, EXTRACT(year FROM created_at)::int AS y, EXTRACT(month FROM created_at)::int AS m FROM payments) AS p
GROUP BY y, m
ORDER BY y, m;
