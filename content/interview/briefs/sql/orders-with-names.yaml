stages:
- approach: Left join from orders to customers, and replace a missing name with the guest label. An inner join drops guest orders, and starting
    the left join from customers keeps the wrong side.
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
  - question: What if you add a filter that the name isn't Bob?
    answer: A plain inequality drops guests, too. `IS DISTINCT FROM` keeps them.
  - question: Could the join repeat an order?
    answer: Customer IDs are unique, so each order matches at most one row.
