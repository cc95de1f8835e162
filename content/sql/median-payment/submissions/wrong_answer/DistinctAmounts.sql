-- Wrong: repeated amounts count only once.
WITH numbered AS (
  SELECT account_id, cents,
         ROW_NUMBER() OVER (PARTITION BY account_id ORDER BY cents) AS place,
         COUNT(*) OVER (PARTITION BY account_id) AS n
  FROM (SELECT DISTINCT account_id, cents FROM payments) AS amounts
)
SELECT account_id, AVG(cents) AS median_cents
FROM numbered
WHERE place IN ((n + 1) / 2, (n + 2) / 2)
GROUP BY account_id;
