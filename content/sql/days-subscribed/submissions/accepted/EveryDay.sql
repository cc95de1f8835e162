-- Right: lists every covered day, and counts the distinct ones.
SELECT a.id AS account_id, COUNT(DISTINCT d) AS days
FROM accounts a
LEFT JOIN subscriptions s ON s.account_id = a.id
LEFT JOIN LATERAL generate_series(s.starts_on, LEAST(s.ends_on, :today), INTERVAL '1 day') AS d ON true
GROUP BY a.id;
