-- Wrong: BETWEEN includes 50,000, so NOT BETWEEN misses it.
SELECT id, cents
FROM payments
WHERE status = 'pending'
  AND cents NOT BETWEEN 100 AND 50000;
