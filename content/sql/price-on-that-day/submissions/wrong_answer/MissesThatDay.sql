-- Wrong: ignores a price that starts on that very day.
SELECT p.name,
       (SELECT r.cents
        FROM prices r
        WHERE r.product_id = p.id
          AND r.valid_from < :day
        ORDER BY r.valid_from DESC
        LIMIT 1) AS cents
FROM products p;
