stages:
- approach: Find each user's first date, left join the logins of the following date, and count distinct users on both sides. Common mistakes are
    counting logins and checking only a user's second login.
  facts:
  - question: What counts as coming back?
    answer: A user came back if they logged in at any time on the calendar day after their earliest login.
    phrasings:
    - Is it within 24 hours?
    - Do you mean calendar days?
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
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you compute overall retention?
    answer: Divide total returning users by total new users. Averaging daily rates overweights small days.
  - question: Why might the newest dates look bad?
    answer: Their next day isn't over yet, so their counts are incomplete.
