name: One Day's Payments
kind: speed
difficulty: easy
minutes: 10
chapter: Make it fast
order: 36
aliases: [sargable, date range, index not used]
ordered: true
parameters:
  day: date
values:
  day: [2025-03-31]
  payments.created_at: [2025-03-31 12:00, 2025-03-31 00:00, 2025-03-31 23:59:59.9995, 2025-04-01 00:00, 2025-03-30 23:59:59.5, 2024-03-31 12:00, 2025-01-31 12:00]
  payments.cents: [500, 1200, 90]
calls:
  a day in the middle: [2024-08-15]
  the first day: [2024-01-01]
  a day without payments: [2030-01-01]
hints:
  - Add an index on `created_at`, run the samples, and read the plan. Does PostgreSQL use the index to find the day?
  - That index holds times. The query compares something else.
  - Leave the column bare, and describe the day as a range. Which end should the range include?
