-- Wrong: counts the gaps between subscriptions, too.
SELECT a.id AS account_id, COALESCE(MAX(LEAST(s.ends_on, :today)) - MIN(s.starts_on) + 1, 0) AS days
FROM accounts a
LEFT JOIN subscriptions s ON s.account_id = a.id AND s.starts_on <= :today
GROUP BY a.id;
