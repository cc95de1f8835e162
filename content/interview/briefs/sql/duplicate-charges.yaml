stages:
- approach: Keep successful payments, group by account and request key, and keep groups of at least two. Common mistakes are grouping by the key
    alone and counting failed attempts as charges.
  facts:
  - question: Can accounts use the same key?
    answer: Different accounts can use the same key, and those are different requests.
    phrasings:
    - Are keys globally unique?
    - What identifies a request?
  - question: Which statuses can a payment have?
    answer: A payment's status is always `succeeded`, `failed` or `pending`.
    phrasings:
    - Can the status be NULL?
    - Are there other statuses?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you prevent duplicates?
    answer: Clean up, then add a unique index on account and key, restricted to successful payments.
  - question: Why can't the count go in `WHERE`?
    answer: It runs before any groups exist. `HAVING` runs afterward.
