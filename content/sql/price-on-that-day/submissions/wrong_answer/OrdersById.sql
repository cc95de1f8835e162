-- Wrong: a later price can have a lower ID.
SELECT p.name,
       (SELECT r.cents
        FROM prices r
        WHERE r.product_id = p.id
          AND r.valid_from <= :day
        ORDER BY r.id DESC
        LIMIT 1) AS cents
FROM products p;
