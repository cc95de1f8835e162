-- Wrong: finds only the customers whom nobody referred.
SELECT id, name
FROM customers
WHERE referred_by IS NULL;
