stages:
- approach: Count likes and comments separately for each post that isn't deleted, using subqueries or grouped left joins. Counting distinct IDs
    also works. Joining both tables with plain counts multiplies likes by comments.
  facts:
  - question: What if a post has no likes or comments?
    answer: Every post that isn't deleted appears, with 0 for whatever it lacks.
    phrasings:
    - Can a count be 0?
    - Which posts appear?
  - question: Can someone comment twice?
    answer: Someone can comment on a post several times, and each comment counts.
    phrasings:
    - Do I count comments or people?
    - Do repeat comments count?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What does joining both tables cost?
    answer: A thousand likes and a thousand comments make a million rows.
  - question: How would you speed up reads?
    answer: Store counters, updated in the same transaction. Popular posts then become hot rows.
