-- Wrong: merges the same month of different years.
SELECT DATE_TRUNC('month', MIN(created_at))::date AS month,
       COUNT(*) AS payments,
       COUNT(*) FILTER (WHERE status = 'succeeded') AS succeeded,
       COALESCE(SUM(cents) FILTER (WHERE status = 'succeeded'), 0) AS succeeded_cents
FROM payments
GROUP BY EXTRACT(month FROM created_at)
ORDER BY month;
