-- Wrong: for an even count, returns only the lower middle amount.
SELECT account_id, PERCENTILE_DISC(0.5) WITHIN GROUP (ORDER BY cents) AS median_cents
FROM payments
GROUP BY account_id;
