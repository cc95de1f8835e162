WITH posted AS (
  INSERT INTO posts SELECT 30000 + n, TIMESTAMP '2026-01-01' + n * INTERVAL '1 minute' FROM generate_series(1, 500) AS n RETURNING id
)
INSERT INTO comments SELECT 30000 + id, id, 'First!' FROM posted
