stages:
- approach: Filter from six days before the last day until just before the midnight that ends it. Group by date and count distinct users. Common
    mistakes are counting logins and losing most of the last day.
  facts:
  - question: Do days without logins appear?
    answer: Only days with at least one login appear.
    phrasings:
    - Are there always seven rows?
    - What about empty days?
  - question: Can a user log in twice in a day?
    answer: A user can log in several times a day, even at the same instant.
    phrasings:
    - Is there one login per day?
    - Can logins have the same time?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: Do these counts add up to weekly active users?
    answer: That would count returning users repeatedly. Count distinct users over the whole week.
  - question: How would you show empty days?
    answer: Generate the seven dates, and left join the logins.
