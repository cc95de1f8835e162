stages:
- approach: Total each qualifying order first, adding shipping once and treating NULL as zero. Left join customers to those totals, sum, and rank
    with gaps. The common mistake is adding shipping once per item.
  facts:
  - question: How do ties work?
    answer: 'Equal spenders share a place, and later places are skipped: 1, 2, 2, 4. List tied customers by ID.'
    phrasings:
    - Can customers share a place?
    - Are places skipped?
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
  followUps:
  - question: Why doesn't `SUM(DISTINCT)` fix repeated shipping?
    answer: It also merges different orders with the same shipping cost.
  - question: How would you avoid skipping places?
    answer: Use `DENSE_RANK`, which gives 1, 2, 2, 3.
