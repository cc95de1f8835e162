- mutant: LEFT JOIN order_items i ON i.order_id = o.id
  reason: the test on i.product_id drops the rows that the outer join adds
