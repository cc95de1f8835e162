-- Expands each sale into one row per unit, so a plain average works.
SELECT p.id,
       (SELECT ROUND(AVG(i.unit_cents), 2)
        FROM order_items i
        CROSS JOIN LATERAL generate_series(1, i.quantity)
        WHERE i.product_id = p.id) AS average_cents
FROM products p;
