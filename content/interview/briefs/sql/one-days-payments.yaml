stages:
- approach: Index the timestamp, and compare the bare column with a half-open range. Indexing the date expression also works. The common mistake
    is adding a plain index while still casting the column.
  facts:
  - question: Which day does midnight belong to?
    answer: A day starts at midnight and ends just before the next midnight.
    phrasings:
    - When does a day end?
    - Does the next midnight count?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  followUps:
  - question: What if the column is a `timestamptz`?
    answer: Compute both midnights in accounting's time zone, and use that range.
  - question: Why prefer a plain index to one on the date?
    answer: It serves any time range. An expression index needs that same expression.
