SELECT COALESCE(SUM(cents), 0) AS balance_cents
FROM ledger
WHERE account_id = :account
  AND booked_at <= :as_of;
