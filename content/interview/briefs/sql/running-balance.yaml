stages:
- approach: 'Use a window sum partitioned by account and ordered by time, then ID. The common mistake is ordering by time alone: the default frame
    includes ties, so simultaneous entries get the same balance.'
  facts:
  - question: Can entries have the same time?
    answer: Entries can have the same time. They apply one at a time, lower ID first.
    phrasings:
    - How do I break ties?
    - Are timestamps unique?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you show only March?
    answer: Compute balances in a subquery, and filter outside it, so earlier entries still count.
  - question: How do `ROWS` and `RANGE` differ here?
    answer: '`RANGE` includes rows tied with the current one. With a unique order, they agree.'
