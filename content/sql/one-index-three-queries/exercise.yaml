name: One Index, Three Queries
kind: speed
difficulty: medium
minutes: 15
chapter: Make it fast
order: 38
starred: true
aliases: [composite index, multicolumn index, column order]
parameters:
  account: int
  since: timestamp
  until: timestamp
values:
  account: [1, 2]
  since: [2025-03-10 00:00, 2025-03-11 12:00]
  until: [2025-03-12 00:00, 2025-03-11 12:00]
  payments.account_id: [1, 2]
  payments.created_at: [2025-03-11 12:00, 2025-03-10 00:00, 2025-03-12 00:00, 2025-03-11 23:59:59.5, 2025-03-09 23:59:59.5, 2024-03-11 12:00, 2025-03-11 08:00]
calls:
  the largest account: [1, 2024-06-01 00:00, 2024-06-03 00:00]
  a small account over a year: [42, 2024-01-01 00:00, 2025-01-01 00:00]
  an account without payments: [5000, 2024-01-01 00:00, 2025-01-01 00:00]
hints:
  - An index is a sorted list. Which sort order puts each query's rows next to each other?
  - Which columns do all three queries compare for equality? Which one has a range?
  - A query can use the first columns of an index and ignore the rest.
  - Put the equality columns first and the time last. Then the latest payment is at one end of its group.
