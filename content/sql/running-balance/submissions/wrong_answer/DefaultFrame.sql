-- Wrong: the default frame includes every entry with the same time.
SELECT id, account_id,
       SUM(cents) OVER (PARTITION BY account_id ORDER BY booked_at) AS balance_cents
FROM ledger;
