-- Too much work: it walks through all of an account's entries to find the pending ones.
CREATE INDEX ON payments (account_id, created_at, status);

SELECT
  (SELECT COUNT(*)
   FROM payments
   WHERE account_id = :account
     AND status = 'pending'
  ) AS pending,
  (SELECT MAX(created_at)
   FROM payments
   WHERE account_id = :account
     AND status = 'succeeded'
  ) AS last_succeeded_at,
  (SELECT COUNT(*)
   FROM payments
   WHERE account_id = :account
     AND status = 'failed'
     AND created_at >= :since
     AND created_at < :until
  ) AS failed;
