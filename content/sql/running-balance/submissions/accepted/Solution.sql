SELECT id, account_id,
       SUM(cents) OVER (PARTITION BY account_id ORDER BY booked_at, id) AS balance_cents
FROM ledger;
