SELECT a.id,
       ROUND(
         CAST(COUNT(*) FILTER (WHERE p.status = 'succeeded') AS numeric) / NULLIF(COUNT(p.id), 0),
         2
       ) AS approval_rate
FROM accounts a
LEFT JOIN payments p ON p.account_id = a.id
  AND p.status <> 'pending'
GROUP BY a.id;
