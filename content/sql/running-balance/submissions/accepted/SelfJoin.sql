-- Right: joins each entry to itself and all earlier ones.
SELECT l.id, l.account_id, SUM(e.cents) AS balance_cents
FROM ledger l
JOIN ledger e ON e.account_id = l.account_id AND (e.booked_at, e.id) <= (l.booked_at, l.id)
GROUP BY l.id;
