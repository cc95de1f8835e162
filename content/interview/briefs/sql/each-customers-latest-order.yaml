stages:
- approach: Number each customer's orders by descending time and ID, and keep the first. DISTINCT ON also works. Joining back on the maximum time
    returns ties, and separate maximums can come from different orders.
  facts:
  - question: What if two orders share the latest time?
    answer: Orders can share the latest time. Pick the one with the highest ID.
    phrasings:
    - How do I break ties?
    - Are timestamps unique?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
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
  - question: How would you return the latest three?
    answer: Use `ROW_NUMBER` per customer, and keep numbers up to 3.
  - question: Which index would help?
    answer: One on customer, time descending and ID descending, which matches the sort.
