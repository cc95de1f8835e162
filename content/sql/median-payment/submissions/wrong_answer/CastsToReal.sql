-- Wrong: real has too few digits for large amounts.
SELECT account_id, (PERCENTILE_CONT(0.5) WITHIN GROUP (ORDER BY cents))::real AS median_cents
FROM payments
GROUP BY account_id;
