-- Right: compares each payment with the two before it.
WITH marked AS (
  SELECT account_id,
         status = 'failed' AND LAG(status) OVER w = 'failed' AND LAG(status, 2) OVER w = 'failed' AS third
  FROM payments
  WINDOW w AS (PARTITION BY account_id ORDER BY created_at, id)
)
SELECT account_id, COALESCE(BOOL_OR(third), false) AS flagged
FROM marked
GROUP BY account_id;
