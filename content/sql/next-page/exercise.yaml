name: The Next Page
kind: speed
difficulty: medium
minutes: 20
chapter: Make it fast
order: 42
aliases: [keyset paging, pagination, cursor]
ordered: true
parameters:
  status: text
  last_placed_at: timestamp
  last_id: int
  page_size: int
values:
  status: [paid, shipped]
  last_placed_at: [2025-03-12 12:00, 2025-03-13 12:00]
  last_id: [1, 2, 4, 7, 30]
  page_size: [3, 1, 2, 20]
  orders.placed_at: [2025-03-11 12:00, 2025-03-12 12:00, 2025-03-10 12:00, 2025-03-13 12:00]
# Calls on the large database, with the parameters in the order above.
calls:
  a page in the middle: [shipped, 2024-09-01 00:00, 1, 20]
  the first page: [shipped, 2030-01-01 00:00, 1, 20]
  a rare status: [cancelled, 2030-01-01 00:00, 1, 20]
  a page of the import: [shipped, 2024-06-01 00:00, 50000, 20]
hints:
  - Picture the orders sorted so that each page's rows sit next to each other. Which columns would you sort by?
  - The column that you compare for equality comes first in the index. You also need the ID to break ties.
  - Run the samples and read the plan. Is your condition an `Index Cond`, or only a `Filter`?
  - "PostgreSQL can't turn this `OR` into a starting point for an ordered index scan. Use a row comparison instead: `(a, b) < (x, y)`."
