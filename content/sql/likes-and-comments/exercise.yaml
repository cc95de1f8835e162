name: Likes and Comments
kind: query
difficulty: medium
minutes: 15
chapter: Group
order: 14
starred: true
aliases: [fan-out, join multiplication]
values:
  posts.deleted_at: ["NULL", 2025-03-10 12:00]
  likes.user_id: [1, 2, 3, 4, 5, 6]
  comments.author_id: [1, 2, 3]
hints:
  - A post has three likes and two comments. How many rows does it have after you join both tables?
  - Likes and comments have nothing to do with each other, so count them separately.
  - Use one subquery per counter, or group each table by `post_id` before you join it.
