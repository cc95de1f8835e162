-- Wrong: without a tiebreaker, the two numberings needn't mirror each other.
SELECT account_id, AVG(cents) AS median_cents
FROM (
  SELECT account_id, cents,
         ROW_NUMBER() OVER (PARTITION BY account_id ORDER BY cents) AS up,
         ROW_NUMBER() OVER (PARTITION BY account_id ORDER BY cents DESC) AS down
  FROM payments
) AS numbered
WHERE ABS(up - down) <= 1
GROUP BY account_id;
