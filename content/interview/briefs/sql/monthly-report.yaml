stages:
- approach: Truncate times to the month, group, and aggregate conditionally, replacing an empty sum with zero. Sort by month. Common mistakes
    are merging the same month of different years and filtering out unsuccessful payments before grouping.
  facts:
  - question: Which months appear?
    answer: A month appears exactly when it has a payment of any status. If none succeeded, the last two columns are 0.
    phrasings:
    - What about empty months?
    - What if nothing succeeded?
  - question: Which statuses can a payment have?
    answer: A payment's status is always `succeeded`, `failed` or `pending`.
    phrasings:
    - Can the status be NULL?
    - Are there other statuses?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  followUps:
  - question: How would you include empty months?
    answer: Generate the months, left join payments, and count payment IDs.
  - question: What if your database has no `FILTER`?
    answer: Sum a `CASE` that returns 0 for the other rows.
