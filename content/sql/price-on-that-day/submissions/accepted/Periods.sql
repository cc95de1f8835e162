-- Right: gives each price an end date, and joins the period that contains the day.
WITH periods AS (
  SELECT product_id, cents, valid_from,
         LEAD(valid_from) OVER (PARTITION BY product_id ORDER BY valid_from) AS next_from
  FROM prices
)
SELECT p.name, r.cents
FROM products p
LEFT JOIN periods r ON r.product_id = p.id
  AND r.valid_from <= :day
  AND (r.next_from IS NULL OR r.next_from > :day);
