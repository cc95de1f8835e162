-- Wrong: GROUP BY doesn't guarantee an order.
SELECT DATE_TRUNC('month', created_at)::date AS month,
       COUNT(*) AS payments,
       COUNT(*) FILTER (WHERE status = 'succeeded') AS succeeded,
       COALESCE(SUM(cents) FILTER (WHERE status = 'succeeded'), 0) AS succeeded_cents
FROM payments
GROUP BY month;
