-- Too much work: it has to visit the table to check the time.
CREATE INDEX ON ledger (account_id) INCLUDE (cents);

SELECT COALESCE(SUM(cents), 0) AS balance_cents
FROM ledger
WHERE account_id = :account
  AND booked_at <= :as_of;
