name: A Customer's Orders
kind: speed
difficulty: easy
minutes: 10
chapter: Make it fast
order: 35
aliases: [foreign key index, sequential scan]
parameters:
  customer: int
values:
  customer: [1, 2, 3]
  order_items.quantity: [1, 2, 3]
  order_items.unit_cents: [500, 250, 0]
calls:
  a typical customer: [42]
  a regular: [1]
  a customer without orders: [5000]
hints:
  - Run the samples and read the plan. Which tables get a `Seq Scan`?
  - The query finds orders by their customer, then items by their order. Does an index help with either step?
  - PostgreSQL indexes a primary key, but not the foreign key that refers to it.
