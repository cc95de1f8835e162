stages:
- approach: Left join orders with the status test in the join condition, group by customer ID, and count order IDs. Conditional aggregation also
    works. Filtering after the join drops customers, and counting rows turns zero into one.
  facts:
  - question: What if a customer has no paid orders?
    answer: Every customer appears, with 0 if they have no paid orders.
    phrasings:
    - Does every customer appear?
    - Can the count be 0?
  - question: Are customer names unique?
    answer: Two different customers can have the same name.
    phrasings:
    - Can customers share a name?
    - What about duplicate names?
  - question: Does every order have a customer?
    answer: A guest's order belongs to no customer, and its `customer_id` is NULL.
    phrasings:
    - Can `customer_id` be NULL?
    - Are there guest orders?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: How would you count canceled orders, too?
    answer: Join all orders, and give each count its own `FILTER`.
  - question: Why not accept a paid or NULL status in `WHERE`?
    answer: A customer with only unpaid orders has no NULL row, and still disappears.
