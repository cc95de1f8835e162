-- Counts each request's charges with a window function.
SELECT DISTINCT account_id, request_key, charges
FROM (
  SELECT account_id, request_key,
         COUNT(*) FILTER (WHERE status = 'succeeded') OVER (PARTITION BY account_id, request_key) AS charges
  FROM payments
) AS counted
WHERE charges >= 2;
