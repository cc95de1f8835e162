stages:
- approach: Join follows to itself for two-step paths, exclude the user and people they already follow, and count paths. Then left join from users.
    Common mistakes are suggesting users to themselves and excluding follows in both directions.
  facts:
  - question: What if a user has no suggestions?
    answer: A user without suggestions gets one row, with NULL as `suggested_id` and 0 connections.
    phrasings:
    - Does every user appear?
    - What if they follow nobody?
  - question: Is following mutual?
    answer: Following is one-way, so someone who follows the user can still be suggested.
    phrasings:
    - Can I suggest a follower?
    - Does direction matter?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: Why is this slow on a real network?
    answer: The paths through a person equal their followers times their follows. Cap them, or compute per user.
  - question: How would you keep the best five?
    answer: Number each user's suggestions by descending connections, with a tiebreaker, and keep five.
