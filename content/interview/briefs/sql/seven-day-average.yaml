stages:
- approach: Generate a calendar, left join each day's seven-day range, and divide the total by seven without truncating. A window over a calendar
    that starts six days early also works. Without a calendar, seven rows aren't seven days.
  facts:
  - question: What about days without payments?
    answer: Every day of the report appears. A day without payments counts as 0, and you always divide by 7.
    phrasings:
    - Do I always divide by 7?
    - Do empty days appear?
  - question: Do payments before `:first_day` count?
    answer: The seven days can reach back before `:first_day`, and those payments count.
    phrasings:
    - Can I look before the report?
    - Are the first days special?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  followUps:
  - question: How do you avoid matching each payment seven times?
    answer: Total each calendar day first, then use a seven-row window.
  - question: Which averages change when a payment is recorded late?
    answer: The ones for its own day and the next six.
