stages:
- approach: Recursively pair every category with itself and its descendants. Left join products, count them, and count distinct categories minus
    one. Common mistakes are using a fixed number of joins and starting only from roots.
  facts:
  - question: How deep do categories go?
    answer: The categories form one or more trees of any depth, without cycles.
    phrasings:
    - Can there be cycles?
    - Is there one root?
  - question: Does a category count itself?
    answer: A category's own products count, but it isn't its own subcategory.
    phrasings:
    - Do its own products count?
    - Is it its own subcategory?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What if bad data contains a cycle?
    answer: Use `UNION` to discard pairs already seen, or the `CYCLE` clause.
  - question: What if every page needs this?
    answer: Cache the counts, or store ancestor and descendant pairs in a closure table. Writes then cost more.
