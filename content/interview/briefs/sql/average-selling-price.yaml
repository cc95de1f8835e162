stages:
- approach: Left join products to their sales, and divide revenue by units sold. Cast before dividing, and round once. The common mistake is averaging
    the prices of the rows, which ignores quantities.
  facts:
  - question: What if a product never sold?
    answer: A product that never sold appears with NULL as its average.
    phrasings:
    - Does every product appear?
    - Do unsold products get 0?
  - question: Do free units count?
    answer: Units given away for 0 cents count as sold.
    phrasings:
    - Can a price be 0?
    - What about giveaways?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What would you store daily to compute monthly averages?
    answer: Revenue and units. Sums add up across days, but averages don't.
  - question: Can this divide by zero?
    answer: Quantities are positive, so their sum is positive, or NULL for an unsold product.
