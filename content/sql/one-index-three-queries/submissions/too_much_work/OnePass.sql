-- Too much work: it reads every payment of the account.
CREATE INDEX ON payments (account_id, status, created_at);

SELECT COUNT(*) FILTER (WHERE status = 'pending'),
       MAX(created_at) FILTER (WHERE status = 'succeeded'),
       COUNT(*) FILTER (WHERE status = 'failed' AND created_at >= :since AND created_at < :until)
FROM payments
WHERE account_id = :account;
