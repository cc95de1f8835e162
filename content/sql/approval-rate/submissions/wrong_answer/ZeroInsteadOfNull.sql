-- Wrong: COUNT(*) counts the outer join's row of NULLs, so the rate is 0 instead of NULL.
SELECT a.id,
       ROUND(
         CAST(COUNT(*) FILTER (WHERE p.status = 'succeeded') AS numeric) / COUNT(*),
         2
       ) AS approval_rate
FROM accounts a
LEFT JOIN payments p ON p.account_id = a.id
  AND p.status <> 'pending'
GROUP BY a.id;
