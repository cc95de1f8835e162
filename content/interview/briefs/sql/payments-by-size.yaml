stages:
- approach: Start from three literal buckets, left join successful payments, and count their IDs. A union of three counts also works. The common
    mistake is grouping payments by label, which omits empty buckets.
  facts:
  - question: What if a size has no payments?
    answer: Always return three rows, with 0 for a size without successful payments.
    phrasings:
    - Are there always three rows?
    - Can I skip empty sizes?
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
  - question: How would you make the buckets configurable?
    answer: Store their ranges in a table, and join on containment.
  - question: Why can't `COALESCE` alone fill an empty bucket?
    answer: It replaces a value, but the whole row is missing.
