-- Right: the two equality columns can come in either order.
CREATE INDEX ON payments (status, account_id, created_at DESC);

SELECT
  (SELECT COUNT(id)
   FROM payments
   WHERE account_id = :account
     AND status = 'pending'
  ) AS pending,
  (SELECT MAX(created_at)
   FROM payments
   WHERE account_id = :account
     AND status = 'succeeded'
  ) AS last_succeeded_at,
  (SELECT COUNT(id)
   FROM payments
   WHERE account_id = :account
     AND status = 'failed'
     AND created_at >= :since
     AND created_at < :until
  ) AS failed;
