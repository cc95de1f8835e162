-- Wrong: the sum of no rows is NULL.
CREATE INDEX ON ledger (account_id, booked_at) INCLUDE (cents);

SELECT SUM(cents) AS balance_cents
FROM ledger
WHERE account_id = :account
  AND booked_at <= :as_of;
