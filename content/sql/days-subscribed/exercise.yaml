name: Days Subscribed
kind: query
difficulty: hard
minutes: 30
chapter: Sequences and graphs
order: 33
aliases: [merge intervals, overlapping periods, date ranges]
parameters:
  today: date
values:
  today: [2025-03-31, 2025-03-10, 2025-03-15, 2025-03-01]
  subscriptions.starts_on: [2025-03-01, 2025-03-05, 2025-03-10, 2025-03-11, 2025-03-12, 2025-03-16, 2025-02-20, 2025-03-31, 2025-04-01, 2024-12-30]
  subscriptions.ends_on: [2025-03-20, 2025-03-10, 2025-03-05, 2025-03-14, 2025-03-31, 2025-02-28, 2025-04-15]
hints:
  - Draw March 1 to 20, March 5 to 6, and March 10 to 25 on a timeline. How many days does each add?
  - First cut every period off at `:today`. That also gives the open-ended ones an end date.
  - Sort an account's periods by start date. Each adds only the days after the latest end so far, which may not be the previous row's end.
  - Get that date with `MAX(…) OVER (… ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)`.
