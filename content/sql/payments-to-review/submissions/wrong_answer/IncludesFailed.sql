-- Wrong: a failed payment isn't pending.
SELECT id, cents
FROM payments
WHERE status <> 'succeeded'
  AND (cents < 100 OR cents >= 50000);
