-- Wrong: BETWEEN includes the next midnight.
CREATE INDEX ON payments (created_at);

SELECT id, created_at, cents
FROM payments
WHERE created_at BETWEEN :day AND :day + 1
ORDER BY created_at, id;
