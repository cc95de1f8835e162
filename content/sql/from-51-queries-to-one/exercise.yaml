name: From 51 Queries to One
kind: speed
difficulty: medium
minutes: 20
chapter: Make it fast
order: 41
aliases: [N+1, eager loading, limit with join]
ordered: true
parameters:
  page_size: int
values:
  page_size: [2, 1, 3, 50]
  posts.created_at: [2025-03-11 12:00, 2025-03-10 12:00, 2025-03-11 12:00:00.5, 2024-03-12 12:00]
  comments.body: [Nice, Thanks, Agreed]
calls:
  a page of 50 posts: [50]
  a page of 5 posts: [5]
hints:
  - A `LIMIT` counts rows. After the join, what does one row represent?
  - Pick the posts first, in a subquery. Then look up only their comments.
  - Each of the two steps needs an index. One supplies the order of the posts, and the other finds a post's comments.
