stages:
- approach: Order each account's payments by time and ID, and count failures in a three-row window. Looking back two rows also works, if NULL
    becomes false. Filtering to failures first wrongly removes the payments that end a run.
  facts:
  - question: What ends a run?
    answer: Only a successful or pending payment from the same account ends a run.
    phrasings:
    - Does a pending payment break it?
    - Does the time between failures matter?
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
  - question: How would you find the longest run?
    answer: Group each account's failures by the running count of its other payments, and take the largest group.
  - question: What if all three must fall within an hour?
    answer: Also compare each payment's time with the time two rows earlier.
