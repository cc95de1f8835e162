-- Right: the median is the 50th percentile, with interpolation.
SELECT account_id, PERCENTILE_CONT(0.5) WITHIN GROUP (ORDER BY cents) AS median_cents
FROM payments
GROUP BY account_id;
