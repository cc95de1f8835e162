-- Wrong: AND binds more tightly than OR, so large payments of any status pass.
SELECT id, cents
FROM payments
WHERE status = 'pending'
  AND cents < 100 OR cents >= 50000;
