-- Wrong: HAVING keeps or drops a whole group, so its failed payments are still counted.
SELECT account_id, request_key, COUNT(*) AS charges
FROM payments
GROUP BY account_id, request_key
HAVING COUNT(*) > 1 AND BOOL_OR(status = 'succeeded');
