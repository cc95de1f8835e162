-- Wrong: it drops the time of day from both ends of the period.
CREATE INDEX ON payments (account_id, status, created_at);
SELECT (SELECT COUNT(*) FROM payments WHERE account_id = :account AND status = 'pending') AS pending,
(SELECT MAX(created_at) FROM payments WHERE account_id = :account AND status = 'succeeded') AS last_succeeded_at,
(SELECT COUNT(*) FROM payments WHERE account_id = :account AND status = 'failed' AND created_at >= DATE(:since) AND created_at < DATE(:until)) AS failed;
