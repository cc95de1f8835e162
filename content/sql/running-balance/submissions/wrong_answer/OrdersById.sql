-- Wrong: a later entry can have a lower ID.
SELECT id, account_id,
       SUM(cents) OVER (PARTITION BY account_id ORDER BY id) AS balance_cents
FROM ledger;
