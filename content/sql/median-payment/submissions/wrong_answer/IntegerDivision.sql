-- Wrong: dividing two integers drops the half cent.
WITH numbered AS (
  SELECT account_id, cents,
         ROW_NUMBER() OVER (PARTITION BY account_id ORDER BY cents) AS place,
         COUNT(*) OVER (PARTITION BY account_id) AS n
  FROM payments
)
SELECT account_id, (MIN(cents) + MAX(cents)) / 2 AS median_cents
FROM numbered
WHERE place IN ((n + 1) / 2, (n + 2) / 2)
GROUP BY account_id;
