-- Finds the small and the large payments separately.
SELECT id, cents FROM payments WHERE status = 'pending' AND cents < 100
UNION ALL
SELECT id, cents FROM payments WHERE status = 'pending' AND cents >= 50000;
