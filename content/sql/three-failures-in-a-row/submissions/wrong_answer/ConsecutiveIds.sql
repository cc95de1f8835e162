-- Wrong: an account's next payment needn't have the next ID.
SELECT a.account_id, COUNT(c.id) > 0 AS flagged
FROM payments a
LEFT JOIN payments b ON b.id = a.id + 1 AND b.account_id = a.account_id AND a.status = 'failed' AND b.status = 'failed'
LEFT JOIN payments c ON c.id = b.id + 1 AND c.account_id = a.account_id AND c.status = 'failed'
GROUP BY a.account_id;
