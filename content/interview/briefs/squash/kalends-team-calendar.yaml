stages:
- approach: '`Series.seek` takes the query''s date in the caller''s zone, but periods use the schedule''s zone, so it can jump past an occurrence.
    Convert before taking the date. Stepping back by an arbitrary safety margin only hides the cause.'
  facts:
  - question: Is `between` inclusive?
    answer: '`between` includes its first moment but not its last.'
    phrasings:
    - Does the end count?
    - Does the start count?
  - question: Can `next` return the given moment?
    answer: '`next` returns an occurrence that''s strictly later.'
    phrasings:
    - Is `next` strict?
    - Is `next` inclusive?
  - question: What if a date doesn't exist?
    answer: A schedule skips dates that don't exist.
    phrasings:
    - What about April 31?
    - What about short months?
  followUps:
  - question: Why did the series work when it had a count?
    answer: A rule with a count iterates from the start, so it never makes the faulty jump.
  - question: Which property would you test?
    answer: The same instant, written in any zone, has to give the same results.
