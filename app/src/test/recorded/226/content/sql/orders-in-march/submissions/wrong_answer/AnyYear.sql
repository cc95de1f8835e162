-- Wrong: compares the month, but not the year.
SELECT id, placed_at
FROM orders
WHERE EXTRACT(month FROM placed_at) = 3
ORDER BY placed_at, id;
