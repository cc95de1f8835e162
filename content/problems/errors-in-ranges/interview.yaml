clarifications:
  - question: Does a query include both ends?
    answer: A query includes both first and last, so it covers at least one response.
    phrasings: ["Is the range inclusive?", "Can a range be empty?"]
  - question: Do codes like 404 count?
    answer: Only codes of 500 or more count.
    phrasings: ["What counts as an error?", "Is 500 itself an error?"]
  - question: Are the queries in any particular order?
    answer: Queries come in any order, and they can overlap or repeat.
    phrasings: ["Are the queries sorted?", "Can ranges overlap?"]
hints:
  - The first ten responses have 4 errors, and the first three have 1. How many errors are at indices 3 to 9?
  - The exact codes don't matter. What number could you replace each one with?
  - What could you compute once, so that each query takes a single subtraction?
  - Build prefix sums that add 1 for each server error. A query's answer is before[last + 1] - before[first].
followUps:
  - question: What if new responses keep arriving?
    answer: Append one more prefix sum for each response. The earlier ones don't change.
  - question: What if a query also names a class of codes, such as 4xx?
    answer: Keep one array of prefix sums for each of the five classes.
signals:
  - Turns counting into adding up ones and zeros.
  - Says exactly what each prefix sum covers.
  - Tests a query that starts at index 0, and one that covers a single response.
