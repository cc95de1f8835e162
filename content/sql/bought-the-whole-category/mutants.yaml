- mutant: LEFT JOIN order_items i ON i.order_id = o.id
  reason: the join to products drops the rows that the outer join adds
- mutant: LEFT JOIN products p ON p.id = i.product_id
  reason: every item has a product
