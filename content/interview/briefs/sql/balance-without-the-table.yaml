stages:
- approach: Build a covering index on account and time that also holds the amount, as an included or key column. That allows an index-only scan.
    Without the amount, a busy account still touches nearly every table page.
  facts:
  - question: Does an entry exactly at `:as_of` count?
    answer: An entry booked exactly at `:as_of` counts.
    phrasings:
    - Is the cutoff inclusive?
    - What happens at the boundary?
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
  - question: Why might an index-only scan still visit the table?
    answer: It must check row visibility on pages that vacuum hasn't marked all-visible.
  - question: What if an account has millions of entries?
    answer: Store periodic balances, and add only the entries since the last one before the cutoff.
