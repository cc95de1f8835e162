clarifications:
  - question: Do I split a pile of exactly limit boxes?
    answer: A pile of exactly limit boxes stays as it is. You only split larger ones.
    phrasings: ["Is the limit inclusive?", "What if a pile equals the limit?"]
  - question: What if the pile isn't divisible by 3?
    answer: Round the third up. A pile of 7 splits into 3 and 4.
    phrasings: ["How do I round?", "Can a new pile be empty?"]
  - question: Does the order of the splits matter?
    answer: Each pile is split on its own, so every order gives the same result.
    phrasings: ["Which pile do I split first?", "Can I choose how to split?"]
  - question: Do I need 64-bit integers?
    answer: Both the number of boxes and the result can reach a trillion, so use 64 bits.
    phrasings: ["Can the result overflow?", "Do I need a long?"]
hints:
  - Draw the splits for 10 boxes and a limit of 3. Do you split any size more than once?
  - If you knew how many piles each of the two parts ends up in, what would the answer be?
  - There can be a trillion piles, but they come in very few sizes. Where can you store a result for each size, if an array would be too large?
  - Use memoization with a hash map from a pile's size to its result. Return 1 for a pile within the limit. Otherwise, add the results for its two parts.
followUps:
  - question: How many splits do you make?
    answer: You start with one pile, and each split adds one. So it's the number of piles minus 1.
  - question: Can you reuse the memo for another call?
    answer: Only if the limit is the same, because the stored results depend on it. Otherwise, start a new memo, or make the limit part of the key.
signals:
  - Writes the plain recursion first, and notices that sizes repeat.
  - Explains why the memo is a hash map rather than an array.
  - Uses 64-bit integers for both sizes and counts.
