-- Wrong: the last price ends today, so a day in the future has no price.
SELECT p.name, r.cents
FROM products p
LEFT JOIN (
  SELECT *, LEAD(valid_from) OVER (PARTITION BY product_id ORDER BY valid_from) AS next_from
  FROM prices
) AS r ON r.product_id = p.id
  AND :day BETWEEN r.valid_from AND COALESCE(r.next_from - 1, CURRENT_DATE);
