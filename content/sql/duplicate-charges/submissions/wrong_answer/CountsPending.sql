-- Wrong: a pending payment isn't a charge.
SELECT account_id, request_key, COUNT(*) AS charges
FROM payments
WHERE status <> 'failed'
GROUP BY account_id, request_key
HAVING COUNT(*) > 1;
