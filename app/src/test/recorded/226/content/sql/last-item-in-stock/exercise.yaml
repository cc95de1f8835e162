name: The Last Item in Stock
kind: race
difficulty: medium
minutes: 20
chapter: Two transactions
order: 48
starred: true
aliases: [lost update, overselling, select for update]
parameters:
  customer: int
  product: int
  quantity: int
observe: |
  SELECT p.name AS product, p.stock, o.customer_id, o.quantity
  FROM products p LEFT JOIN orders o ON o.product_id = p.id
  ORDER BY p.id, o.customer_id, o.quantity
hints:
  - Submit the starter, and read what happened. What does B see while A hasn't committed?
  - A transaction alone doesn't help. Both clients can still read the same stock.
  - Make the second buyer wait before they look at the stock.
  - "`SELECT … FOR UPDATE` locks a row until you commit. So does an `UPDATE`, and its `RETURNING` clause tells you whether it changed a row."
