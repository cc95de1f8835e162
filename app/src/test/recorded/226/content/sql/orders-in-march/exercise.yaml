name: Orders in March
kind: query
difficulty: easy
minutes: 5
chapter: Filter and join
order: 3
aliases: [date range, between, half-open interval]
ordered: true
values:
  orders.placed_at: [2025-03-10 12:00, 2025-03-01 00:00, 2025-03-31 00:00, 2025-03-31 18:00, 2025-03-31 23:59:59.5, 2025-03-31 23:59:59.999999, 2025-04-01 00:00, 2025-02-28 23:59:59.999999, 2025-02-28 12:00, 2024-03-10 12:00, 2026-03-10 12:00, 2025-03-10 08:00]
hints:
  - "`placed_at` has a time of day. Does your filter keep an order from the evening of March 31?"
  - Compared with a timestamp, `'2025-03-31'` means midnight at the start of that day.
  - "Use a half-open range: on or after March 1, and before April 1."
