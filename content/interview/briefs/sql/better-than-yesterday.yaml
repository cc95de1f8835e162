stages:
- approach: Count orders per date, then left join each date to the previous calendar day, treating a missing count as zero. The common mistake
    is comparing with the previous row, which may not be yesterday.
  facts:
  - question: What if the previous day had no orders?
    answer: A day without orders counts as 0, including the day before the very first order.
    phrasings:
    - Does the first day count?
    - Can days be missing?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  followUps:
  - question: How could you use `LAG` here?
    answer: Fetch the previous row's date, too. Use its count if that's yesterday, and 0 otherwise.
  - question: What changes if you report drops instead?
    answer: Days without orders can now qualify, so generate a calendar first.
