stages:
- approach: 'Index both foreign keys: the order''s customer and the item''s order. The query can stay as it is. Indexing only the customer is
    the common mistake, because the join still reads every item.'
  facts:
  - question: Does an order without items count?
    answer: An order without items counts as an order, and adds nothing to the total.
    phrasings:
    - Can an order be empty?
    - Should I skip empty orders?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  - question: Does every order have a customer?
    answer: A guest's order belongs to no customer, and its `customer_id` is NULL.
    phrasings:
    - Can `customer_id` be NULL?
    - Are there guest orders?
  followUps:
  - question: What else do these indexes speed up?
    answer: Deleting a customer or an order, because PostgreSQL must look for rows that refer to it.
  - question: What do the indexes cost?
    answer: They take space, and every insert has to update its table's index.
