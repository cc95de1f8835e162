-- Wrong: three failures needn't be in a row.
SELECT account_id, COUNT(*) FILTER (WHERE status = 'failed') >= 3 AS flagged
FROM payments
GROUP BY account_id;
