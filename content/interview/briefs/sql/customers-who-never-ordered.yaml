stages:
- approach: 'Use an anti-join: keep customers for whom no order exists, or left join and keep the unmatched rows. The common mistake is NOT IN,
    which returns nobody once a guest order puts NULL in the list.'
  facts:
  - question: Does every order have a customer?
    answer: A guest's order belongs to no customer, and its `customer_id` is NULL.
    phrasings:
    - Can `customer_id` be NULL?
    - Are there guest orders?
  - question: Are customer names unique?
    answer: Two different customers can have the same name.
    phrasings:
    - Can customers share a name?
    - What about duplicate names?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you find customers with no orders this year?
    answer: Given an order timestamp, put the date range inside the subquery or the join condition.
  - question: Why is `NOT IN` risky here?
    answer: Comparing with NULL is unknown, so one guest order keeps the condition from ever being true.
