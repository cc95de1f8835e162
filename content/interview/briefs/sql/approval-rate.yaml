stages:
- approach: Left join accounts to finished payments, cast before dividing, and turn a zero divisor into NULL. Averaging ones and zeros also works.
    The common mistakes are integer division and filtering accounts away after the join.
  facts:
  - question: What if an account has no finished payments?
    answer: Every account appears. Without finished payments, its rate is NULL.
    phrasings:
    - What if they're all pending?
    - Does every account appear?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  - question: Which statuses can a payment have?
    answer: A payment's status is always `succeeded`, `failed` or `pending`.
    phrasings:
    - Can the status be NULL?
    - Are there other statuses?
  followUps:
  - question: Is the overall rate the average of these rates?
    answer: Not in general, because accounts have different volumes. Add up the counts, then divide.
  - question: How would you hide accounts with too little data?
    answer: Require a minimum number of finished payments in `HAVING`.
