-- Wrong: its calendar goes back only ten years.
SELECT a.id AS account_id, (SELECT COUNT(*) FROM generate_series(0, 3652) n WHERE EXISTS (SELECT 1 FROM subscriptions s WHERE s.account_id = a.id AND :today - n BETWEEN starts_on AND COALESCE(ends_on, :today))) AS days
FROM accounts a;
