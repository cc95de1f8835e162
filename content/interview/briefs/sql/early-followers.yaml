stages:
- approach: Start from follows and join users twice, once per role, then compare their join dates. Common mistakes are swapping the roles and
    removing duplicate rows that belong to different users.
  facts:
  - question: What if they joined on the same day?
    answer: Joining on the same day counts.
    phrasings:
    - Do equal dates count?
    - Is the comparison strict?
  - question: Can result rows be identical?
    answer: Users can share a name, so two follows can produce identical rows. Keep both.
    phrasings:
    - Are names unique?
    - Should I remove duplicates?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you list mutual follows?
    answer: Join `follows` to itself with the columns crossed, and keep pairs with the lower ID first.
  - question: Could these joins repeat a follow?
    answer: Each looks up a primary key, so it matches only one user.
