stages:
- approach: 'Use a semi-join: keep customers with an order that contains the product and wasn''t canceled. Joining and grouping by customer ID
    also works. A plain join repeats buyers, and distinct names merge different people.'
  facts:
  - question: Which orders count as purchases?
    answer: Paid and shipped orders count. Orders with the status `cancelled` don't.
    phrasings:
    - Do canceled orders count?
    - What about shipped orders?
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
  - question: How would you find buyers of both of two products?
    answer: Use two `EXISTS` tests, one per product.
  - question: Which index would help?
    answer: One on the items' product and order IDs. Primary keys cover the remaining lookups.
