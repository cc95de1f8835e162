name: Balance Without the Table
kind: speed
difficulty: medium
minutes: 15
chapter: Make it fast
order: 39
aliases: [covering index, index-only scan, include]
parameters:
  account: int
  as_of: timestamp
values:
  account: [1, 2]
  as_of: [2025-03-11 12:00, 2025-03-11 00:00]
  ledger.account_id: [1, 2]
  ledger.cents: [500, -200, 1200, -500, 0]
  ledger.booked_at: [2025-03-10 12:00, 2025-03-11 12:00, 2025-03-11 12:00:00.5, 2025-03-11 00:00, 2025-03-12 12:00, 2024-03-12 12:00]
calls:
  a busy account: [1, 2025-01-01 00:00]
  a busy account in the past: [2, 2024-08-01 00:00]
  a quiet account: [42, 2025-01-01 00:00]
hints:
  - Index the columns in `WHERE`, and run the samples. Why does the query still touch so many pages?
  - An index entry points to a row in the table. Which column does the query still need from there?
  - Put every column the query reads in the index, and look for `Index Only Scan` in the plan.
