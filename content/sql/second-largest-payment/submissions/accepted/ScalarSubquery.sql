-- Right: a scalar subquery without a row is NULL.
SELECT (SELECT DISTINCT cents FROM payments ORDER BY cents DESC LIMIT 1 OFFSET 1) AS cents;
