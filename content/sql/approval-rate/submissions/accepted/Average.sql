-- Averages ones and zeros. AVG skips the NULLs of pending payments.
SELECT a.id, ROUND(AVG(CASE p.status WHEN 'succeeded' THEN 1 WHEN 'failed' THEN 0 END), 2) AS approval_rate
FROM accounts a
LEFT JOIN payments p ON p.account_id = a.id
GROUP BY a.id;
