-- Wrong: a subscription without an end covers no days.
WITH periods AS (
  SELECT account_id, starts_on, CASE WHEN ends_on > :today THEN :today ELSE ends_on END AS last_day
  FROM subscriptions
), swept AS (
  SELECT account_id, starts_on, last_day,
         MAX(last_day) OVER (
           PARTITION BY account_id
           ORDER BY starts_on
           ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
         ) AS covered_until
  FROM periods
)
SELECT a.id AS account_id,
       SUM(GREATEST(s.last_day - GREATEST(s.starts_on - 1, s.covered_until), 0)) AS days
FROM accounts a
LEFT JOIN swept s ON s.account_id = a.id
GROUP BY a.id;
