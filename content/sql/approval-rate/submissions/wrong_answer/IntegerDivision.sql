-- Wrong: dividing two integers drops the fraction.
SELECT a.id,
       ROUND(
         COUNT(*) FILTER (WHERE p.status = 'succeeded') / NULLIF(COUNT(p.id), 0),
         2
       ) AS approval_rate
FROM accounts a
LEFT JOIN payments p ON p.account_id = a.id
  AND p.status <> 'pending'
GROUP BY a.id;
