name: Who Bought This Product?
kind: query
difficulty: easy
minutes: 10
chapter: Filter and join
order: 6
aliases: [semi-join, exists, distinct]
parameters:
  product_id: int
values:
  product_id: [7, 8]
  order_items.product_id: [7, 8, 9]
hints:
  - Ann bought the product in two orders. How many rows does a join give her?
  - "`DISTINCT` compares only the columns that you select. What if two buyers are both called Ann?"
  - Select from `customers` alone, and test for a purchase with `EXISTS` or `IN`.
