name: Split Logins into Sessions
kind: query
difficulty: hard
minutes: 25
chapter: Sequences and graphs
order: 32
aliases: [sessionization, gaps and islands, lag]
values:
  logins.user_id: [1, 2, 3, 4, 5, 6, 7, 8]
  logins.at: [2025-03-10 12:00, 2025-03-10 12:30, 2025-03-10 13:00, 2025-03-10 12:10, 2025-03-10 12:30:00.5, 2025-03-10 13:31, 2025-03-10 12:59:59, 2025-03-10 14:10, 2025-03-10 23:50, 2025-03-11 00:10, 2025-03-11 12:10]
hints:
  - Look at one login and the same user's previous login. When does a new session start?
  - Use `LAG` to mark each login that starts a session with 1, and every other login with 0.
  - A running sum of those marks numbers the sessions. Group by the user and that number.
  - Check a gap of exactly 30 minutes, and a user's first login, where `LAG` returns NULL.
