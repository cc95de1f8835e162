-- Right: each payment is in only one of the three indexes, so together they cost as much as one.
CREATE INDEX ON payments (account_id) WHERE status = 'pending';
CREATE INDEX ON payments (account_id, created_at DESC) WHERE status = 'succeeded';
CREATE INDEX ON payments (account_id, created_at) WHERE status = 'failed';

SELECT
  (SELECT COUNT(*)
   FROM payments
   WHERE account_id = :account
     AND status = 'pending'
  ) AS pending,
  (SELECT created_at
   FROM payments
   WHERE account_id = :account
     AND status = 'succeeded'
   ORDER BY created_at DESC
   LIMIT 1
  ) AS last_succeeded_at,
  (SELECT COUNT(*)
   FROM payments
   WHERE account_id = :account
     AND status = 'failed'
     AND created_at >= :since
     AND created_at < :until
  ) AS failed;
