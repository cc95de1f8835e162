-- Wrong: a month without a success gets NULL instead of 0.
SELECT DATE_TRUNC('month', created_at)::date AS month,
       COUNT(*) AS payments,
       COUNT(*) FILTER (WHERE status = 'succeeded') AS succeeded,
       SUM(cents) FILTER (WHERE status = 'succeeded') AS succeeded_cents
FROM payments
GROUP BY month
ORDER BY month;
