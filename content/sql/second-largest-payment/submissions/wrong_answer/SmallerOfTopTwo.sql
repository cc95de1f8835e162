-- Wrong: with only one distinct amount, returns that amount.
SELECT MIN(cents) AS cents
FROM (SELECT DISTINCT cents FROM payments ORDER BY cents DESC LIMIT 2) AS top_two;
