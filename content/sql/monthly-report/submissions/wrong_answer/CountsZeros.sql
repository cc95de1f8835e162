-- Wrong: COUNT skips only NULL, so it counts the zeros, too.
SELECT DATE_TRUNC('month', created_at)::date AS month,
       COUNT(*) AS payments,
       COUNT(CASE WHEN status = 'succeeded' THEN 1 ELSE 0 END) AS succeeded,
       COALESCE(SUM(cents) FILTER (WHERE status = 'succeeded'), 0) AS succeeded_cents
FROM payments
GROUP BY month
ORDER BY month;
