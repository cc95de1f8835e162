stages:
- approach: Create a partial index on run time and ID for waiting jobs, and keep the state condition in the query. A full index that starts with
    the state reads quickly, but exceeds the write budget.
  facts:
  - question: What if no job is due?
    answer: Return no row if no waiting job is due at or before `:now`.
    phrasings:
    - Can the result be empty?
    - Should I return NULL?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  followUps:
  - question: How do you keep two workers from taking one job?
    answer: Use `FOR UPDATE SKIP LOCKED`, and mark it running in the same transaction.
  - question: What if a worker crashes?
    answer: Give claims an expiring lease, and requeue expired jobs. Jobs must then be idempotent.
