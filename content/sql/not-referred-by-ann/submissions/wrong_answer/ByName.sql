-- Wrong: a name doesn't identify the referrer.
SELECT c.id, c.name
FROM customers c
LEFT JOIN customers r ON r.id = c.referred_by
WHERE r.name IS DISTINCT FROM 'Ann';
