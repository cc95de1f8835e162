stages:
- approach: Create one index with account and status first, in either order, and time last. Keep the three lookups separate. Putting time before
    status, or merging them into one pass, reads the largest account's entire history.
  facts:
  - question: What does the period apply to?
    answer: The period applies only to `failed`. It includes `:since` and excludes `:until`.
    phrasings:
    - Is `:until` inclusive?
    - Do all three use the period?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  - question: Which statuses can a payment have?
    answer: A payment's status is always `succeeded`, `failed` or `pending`.
    phrasings:
    - Can the status be NULL?
    - Are there other statuses?
  followUps:
  - question: Why does time go last?
    answer: With the equality columns first, matching entries are adjacent and sorted by time.
  - question: What if you also need all accounts' pending payments?
    answer: Put status first. That serves the new query and these three.
