stages:
- approach: Compare each login with the user's previous one, mark session starts, and group by the running sum of those marks. Common mistakes
    are splitting at exactly thirty minutes and mishandling the first login's missing predecessor.
  facts:
  - question: What about a gap of exactly 30 minutes?
    answer: After a user's first login, only a gap of more than 30 minutes starts a new session.
    phrasings:
    - When does a new session start?
    - Does midnight end a session?
  - question: Can a user log in twice in a day?
    answer: A user can log in several times a day, even at the same instant.
    phrasings:
    - Is there one login per day?
    - Can logins have the same time?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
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
  - question: What if sessions end 30 minutes after they start?
    answer: Each start depends on the previous start, so use a recursive query.
  - question: What can a late-arriving login change?
    answer: It can join a session, create one, or merge two by bridging their gap.
