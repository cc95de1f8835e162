-- Too much work: the index finds the entries, but their amounts are spread over the whole table.
CREATE INDEX ON ledger (account_id, booked_at);

SELECT COALESCE(SUM(cents), 0) AS balance_cents
FROM ledger
WHERE account_id = :account
  AND booked_at <= :as_of;
