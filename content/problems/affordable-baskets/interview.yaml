clarifications:
  - question: Can I buy the same item twice?
    answer: Each item goes into a basket at most once.
    phrasings: ["Can I reuse a price?", "Is there more than one of each item?"]
  - question: Do I have to spend the whole budget?
    answer: A basket can cost anything from 0 up to and including the budget.
    phrasings: ["Does the total have to equal the budget?", "Is the budget inclusive?", "Does the empty basket count?"]
  - question: Are the prices sorted?
    answer: The prices can be in any order.
    phrasings: ["Is the input in ascending order?", "Do the cheapest items come first?"]
  - question: Can a price be zero, negative or repeated?
    answer: All prices are positive and distinct.
    phrasings: ["Can two items cost the same?", "Are there free items or discounts?"]
hints:
  - List the baskets for prices [4,7,2] and a budget of 6. Once you've picked the 7, is there any point in adding more?
  - Build a basket one item at a time. How can you avoid building both [4,2] and [2,4]?
  - Only add items that come later in the array, and keep track of how much money is left. Which items can you skip right away?
  - Use backtracking with a start index and the remaining budget. Record a copy of the path in every call. For each later item that fits, choose it, recurse, and undo the choice.
followUps:
  - question: What changes if you sort the prices first?
    answer: Once an item is too expensive, so are all the later ones. You can then break out of the loop instead of skipping each one.
  - question: What if a coupon has a negative price?
    answer: A basket that's over budget could become affordable again. Put the coupons first so that pruning is safe for the other items, and check the total before you record a basket.
signals:
  - Skips an item that doesn't fit before recursing, and explains why positive prices make that safe.
  - Copies the path when recording it.
  - Tests a budget of 0, and a basket that costs exactly the budget.
