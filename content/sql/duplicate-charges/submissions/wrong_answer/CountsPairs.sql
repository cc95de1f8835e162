-- Wrong: the self-join counts pairs of charges, not charges.
SELECT a.account_id, a.request_key, COUNT(*) AS charges
FROM payments a
JOIN payments b ON b.account_id = a.account_id AND b.request_key = a.request_key AND b.id <> a.id
WHERE a.status = 'succeeded' AND b.status = 'succeeded'
GROUP BY a.account_id, a.request_key;
