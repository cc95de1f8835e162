-- Wrong: exactly 100 cents isn't unusual.
SELECT id, cents
FROM payments
WHERE status = 'pending'
  AND (cents <= 100 OR cents >= 50000);
