-- Wrong: ROWS applies entries with the same time in an arbitrary order.
SELECT id, account_id,
       SUM(cents) OVER (PARTITION BY account_id ORDER BY booked_at ROWS UNBOUNDED PRECEDING) AS balance_cents
FROM ledger;
