-- Wrong: the first rows miss the payments before :first_day.
SELECT d::date AS day, ROUND(SUM(COALESCE(SUM(p.cents), 0)) OVER (ORDER BY d ROWS 6 PRECEDING) / 7, 2) AS average_cents
FROM generate_series(:first_day, :last_day, INTERVAL '1 day') AS d
LEFT JOIN payments p ON p.created_at::date = d::date
GROUP BY d
ORDER BY d DESC;
