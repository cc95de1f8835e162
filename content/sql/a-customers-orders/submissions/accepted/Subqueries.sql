-- Right: counts and sums separately, and reads both from the indexes alone.
CREATE INDEX ON orders (customer_id, id);
CREATE INDEX ON order_items (order_id, quantity, unit_cents);

SELECT (SELECT COUNT(*) FROM orders WHERE customer_id = :customer),
       (SELECT COALESCE(SUM(quantity * unit_cents), 0)
        FROM order_items
        WHERE order_id IN (SELECT id FROM orders WHERE customer_id = :customer));
