stages:
- approach: The offset rule reads "a quarter" as three months, adds it to the draft, and fails. Backtracking restores a shallow clone that shares
    the list, so the term survives. Copy the list. Reordering grammar rules only hides the symptom.
  facts:
  - question: What if a date has no time?
    answer: A date without a time means midnight.
    phrasings:
    - Is the time optional?
    - What's the default time?
  - question: What if there's no am or pm?
    answer: A bare hour, as in "at 9", is on the 24-hour clock.
    phrasings:
    - Is it a 24-hour clock?
    - How is a bare hour read?
  - question: What does "next Friday" mean?
    answer: '"Next Friday" is the Friday of next week.'
    phrasings:
    - Is next Friday this week?
    - Which Friday is next?
  followUps:
  - question: What ruled out daylight saving time?
    answer: The error was exactly three months, and the time of day was right. London's clocks shift by only an hour.
  - question: How would you make backtracking safer?
    answer: I'd make the draft immutable, so a failed rule can't leave anything behind.
