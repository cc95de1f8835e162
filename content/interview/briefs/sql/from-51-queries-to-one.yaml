stages:
- approach: Index posts by time and ID, and comments by post. Limit the posts first, left join their comments, and sort again. The common mistake
    is limiting after the join, which counts comments instead of posts.
  facts:
  - question: What if a post has no comments?
    answer: A post without comments gets one row, with NULL in the last two columns.
    phrasings:
    - Do uncommented posts appear?
    - Can the comment be NULL?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  followUps:
  - question: What if the page shows likes, too?
    answer: Aggregate each list separately, because a second join multiplies likes by comments.
  - question: Why were 51 fast queries slow?
    answer: Each needs a round trip. At 2 milliseconds each, that's 102 milliseconds.
