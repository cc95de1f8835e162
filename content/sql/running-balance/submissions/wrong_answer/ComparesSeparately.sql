-- Wrong: misses an earlier entry that has a higher ID.
SELECT l.id, l.account_id, SUM(e.cents) AS balance_cents
FROM ledger l
JOIN ledger e ON e.account_id = l.account_id AND e.booked_at <= l.booked_at AND e.id <= l.id
GROUP BY l.id;
