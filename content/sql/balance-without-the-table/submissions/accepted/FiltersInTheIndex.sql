-- Right: reads all of the account's entries from the index, and adds up the early ones.
CREATE INDEX ON ledger (account_id, cents, booked_at);

SELECT COALESCE(SUM(cents) FILTER (WHERE booked_at <= :as_of), 0)
FROM ledger
WHERE account_id = :account;
