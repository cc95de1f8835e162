stages:
- approach: This is relational division. Count distinct products per customer and category, without guests or canceled orders, and compare with
    the category's size. Checking that no product is missing also works. Counting purchases instead of products is wrong.
  facts:
  - question: Must it all be in one order?
    answer: The purchases can be spread over several orders.
    phrasings:
    - Can purchases span orders?
    - Do separate orders add up?
  - question: Which orders count as purchases?
    answer: Paid and shipped orders count. Orders with the status `cancelled` don't.
    phrasings:
    - Do canceled orders count?
    - What about shipped orders?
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
  - question: How would you solve it without counting?
    answer: 'Nest two `NOT EXISTS` tests: the category has no product that the customer hasn''t bought.'
  - question: What happens when a category gains a product?
    answer: Its badges disappear until people buy that product. Store awarded badges if they should last.
