stages:
- approach: Compute a dense rank by descending stock within each category ID, and keep ranks up to three in an outer query. Row numbers drop ties,
    and ordinary ranks skip values after a tie.
  facts:
  - question: How do ties work?
    answer: Return every product with one of its category's three highest distinct stock values, even if that's more than three products.
    phrasings:
    - Can more than three products qualify?
    - What does top three mean?
  - question: Are names unique?
    answer: Neither category names nor product names are unique.
    phrasings:
    - Can categories share a name?
    - Can products share a name?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What if only three products fit?
    answer: Use `ROW_NUMBER`, with the ID as a tiebreaker.
  - question: Why filter the rank in an outer query?
    answer: '`WHERE` runs before window functions.'
