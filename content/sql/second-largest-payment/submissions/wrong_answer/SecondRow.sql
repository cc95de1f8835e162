-- Wrong: if two payments tie for first place, the second row is still the largest amount.
SELECT (SELECT cents FROM payments ORDER BY cents DESC LIMIT 1 OFFSET 1) AS cents;
