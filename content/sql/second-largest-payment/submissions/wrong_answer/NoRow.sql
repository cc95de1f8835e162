-- Wrong: returns no row instead of NULL.
SELECT DISTINCT cents
FROM payments
ORDER BY cents DESC
LIMIT 1 OFFSET 1;
