-- Wrong: misses requests that were charged three times or more.
SELECT account_id, request_key, COUNT(*) AS charges
FROM payments
WHERE status = 'succeeded'
GROUP BY account_id, request_key
HAVING COUNT(*) = 2;
