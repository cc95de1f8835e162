stages:
- approach: This is gaps and islands. Reduce logins to distinct days, subtract each user's row number from the date, and group by the result.
    Keep the longest, earliest streak. The common mistake is forgetting repeated logins on one day.
  facts:
  - question: What if two streaks tie?
    answer: If several streaks tie for the longest, return only the earliest.
    phrasings:
    - Do I return all longest streaks?
    - Which streak wins a tie?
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
  - question: How would you find the current streak?
    answer: Keep the streak that ends today, or yesterday if the user can still extend it.
  - question: What if one missed day is allowed?
    answer: Mark dates more than two days after the previous one, and group by the running sum of marks.
