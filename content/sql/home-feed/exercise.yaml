name: The Home Feed
kind: speed
difficulty: hard
minutes: 25
chapter: Make it fast
order: 43
aliases: [lateral join, timeline, top n per group]
ordered: true
parameters:
  reader: int
  page_size: int
values:
  reader: [1]
  page_size: [2, 1, 3, 20]
  follows.follower_id: [1, 1, 1, 3]
  follows.followed_id: [2, 3, 2, 4, 1]
  posts.author_id: [2, 3, 2, 4, 1]
  posts.created_at: [2025-03-11 12:00, 2025-03-10 12:00, 2025-03-11 12:00:00.5, 2024-03-12 12:00]
  posts.body: [Hello, Lunch, Back home]
calls:
  a reader who follows busy authors: [1, 20]
  a reader who follows silent authors: [50, 20]
  a reader who follows both kinds: [51, 10]
  a reader who follows nobody: [500, 20]
hints:
  - The page has 20 posts. What's the most that can come from one author?
  - Scanning all posts, newest first, is fast for some readers. Who is it slow for?
  - Take the newest `:page_size` posts from each followed author, then the newest of those.
  - A `LATERAL` subquery runs once for each row on its left, and it can have its own `ORDER BY` and `LIMIT`.
