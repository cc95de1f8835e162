stages:
- approach: Cap periods at today, sort by start, and add only days beyond the latest earlier end. Listing covered days and counting distinct ones
    also works. Comparing only with the previous period fails on nested periods.
  facts:
  - question: Can subscriptions overlap?
    answer: Subscriptions can overlap in any way, and each day counts once.
    phrasings:
    - Can a day count twice?
    - Can an account have two at once?
  - question: Does the end date count?
    answer: Both the start and end dates count, and NULL means no end. Days after `:today` never count.
    phrasings:
    - What if the end is NULL?
    - Do future days count?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What does listing every day cost?
    answer: The work grows with the periods' total length. A sweep only sorts the periods.
  - question: How would you forbid overlaps?
    answer: Add an exclusion constraint on the account and the inclusive date range.
