clarifications:
  - question: What should I return for an empty array?
    answer: Return a list that contains only the empty subset.
    phrasings:
      - Can the input be empty?
      - How many subsets does an empty set have?
  - question: Is the array sorted?
    answer: It isn't necessarily sorted. You can sort it, but you don't have to.
    phrasings:
      - May I sort the numbers?
      - Does sorting change the result?
      - Does the order matter?
  - question: Do you need all subsets at once?
    answer: Return all of them in one list. It fits in memory.
    phrasings:
      - Can I generate them one at a time?
      - Does the result fit in memory?
  - question: Do I have to sort the subsets by size?
    answer: You can return them in any order.
    phrasings:
      - Should smaller subsets come first?
      - In which order do I return them?
hints:
  - Write down all subsets of [7,3], then all subsets of [7,3,5]. What's new in the second list?
  - Half of the subsets contain the 5, and half don't. How many decisions describe a subset?
  - There's one yes-or-no decision for each number. Make them in the order of the array. What do you have to store after the last one?
  - "Use backtracking: skip the number or take it, and continue with the next one. At the end, store a copy of the current subset. You can also count from 0 to 2ⁿ - 1 and read the decisions from the bits."
followUps:
  - question: What if the array contains duplicates, and you want each different subset only once?
    answer: Count the copies of each number. For a number with c copies, decide how many of them to take, from 0 to c.
  - question: There are 40 modules, and workers process the subsets one at a time. How do you avoid storing them all?
    answer: Describe each subset by a bitmask, and just count. You can give each worker its own range of numbers.
  - question: Switching a module on or off is expensive. Can you order the subsets so that only one module changes at a time?
    answer: Yes, use a Gray code. The i-th bitmask is `i ^ (i >> 1)`.
signals:
  - Says right away that the output has 2ⁿ subsets.
  - Makes one decision per number, so that no subset appears twice.
  - Stores a copy of the current subset.
