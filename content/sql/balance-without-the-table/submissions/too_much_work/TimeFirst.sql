-- Too much work: an account's entries are spread over the whole index.
CREATE INDEX ON ledger (booked_at, account_id) INCLUDE (cents);

SELECT COALESCE(SUM(cents), 0) AS balance_cents
FROM ledger
WHERE account_id = :account
  AND booked_at <= :as_of;
