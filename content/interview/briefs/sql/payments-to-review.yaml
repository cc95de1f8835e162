stages:
- approach: Require the pending status, and put parentheses around the two amount tests. Without them, AND binds more tightly than OR, so large
    payments of any status get through. Check both boundaries.
  facts:
  - question: Are the limits inclusive?
    answer: Exactly 100 cents isn't unusual, but exactly 50,000 is.
    phrasings:
    - Is exactly 100 unusual?
    - What about exactly 50,000?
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
  - question: How would you select all other payments?
    answer: Negate the whole condition. That's safe because neither column can be NULL.
  - question: Which index helps if few payments are pending?
    answer: A partial index on the amount, for pending payments only.
