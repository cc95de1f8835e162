-- Wrong: COUNT(*) counts the row of NULLs that the outer join adds.
SELECT s.size, COUNT(*) AS payments
FROM (VALUES ('small'), ('medium'), ('large')) AS s (size)
LEFT JOIN payments p ON p.status = 'succeeded'
  AND s.size = CASE
    WHEN p.cents < 1000 THEN 'small'
    WHEN p.cents < 10000 THEN 'medium'
    ELSE 'large'
  END
GROUP BY s.size;
