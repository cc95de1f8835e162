-- Wrong: after a tie for first place, no row has rank 2.
SELECT MAX(cents) AS cents
FROM (SELECT cents, RANK() OVER (ORDER BY cents DESC) AS place FROM payments) AS ranked
WHERE place = 2;
