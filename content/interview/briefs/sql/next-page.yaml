stages:
- approach: 'Use keyset pagination: index status, time and ID, and compare time and ID together as a row. The equivalent OR condition doesn''t
    give the scan a starting point, and comparing only time skips ties.'
  facts:
  - question: Can orders have the same time?
    answer: Thousands of orders can have the same time. The higher ID comes first.
    phrasings:
    - How do I break ties?
    - Are timestamps unique?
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
  - question: Why not use `OFFSET`?
    answer: It reads and discards every earlier row, and new orders shift the pages.
  - question: How would you page backward?
    answer: Start from the first row shown, flip the comparison and the sort, then reverse the result.
