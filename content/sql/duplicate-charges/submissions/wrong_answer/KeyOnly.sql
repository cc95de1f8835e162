-- Wrong: merges different accounts that use the same key.
SELECT MIN(account_id) AS account_id, request_key, COUNT(*) AS charges
FROM payments
WHERE status = 'succeeded'
GROUP BY request_key
HAVING COUNT(*) > 1;
