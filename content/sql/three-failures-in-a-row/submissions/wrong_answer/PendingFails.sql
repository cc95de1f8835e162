-- Wrong: a pending payment isn't a failure.
WITH recent AS (
  SELECT account_id,
         COUNT(*) FILTER (WHERE status <> 'succeeded') OVER (
           PARTITION BY account_id
           ORDER BY created_at, id
           ROWS BETWEEN 2 PRECEDING AND CURRENT ROW
         ) AS failures
  FROM payments
)
SELECT account_id, MAX(failures) = 3 AS flagged
FROM recent
GROUP BY account_id;
