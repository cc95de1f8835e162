clarifications:
  - question: Can a number appear twice?
    answer: All numbers are distinct.
    phrasings:
      - Are there duplicates?
      - Are the values unique?
  - question: Do the permutations have to be sorted?
    answer: You can return them in any order.
    phrasings:
      - Is lexicographic order required?
      - Does the order of the result matter?
  - question: Is the input sorted?
    answer: The numbers come in no particular order, and they can be zero or negative.
    phrasings:
      - Are the numbers 1 to n?
      - Can values be negative?
  - question: Can I modify the input array?
    answer: Feel free to modify it. Nobody uses it afterward.
    phrasings:
      - Can I swap elements in place?
      - Do I need a copy of nums?
hints:
  - Write down all permutations of [4,9,6] that start with 4. What's left to decide once the 4 is in place?
  - Fill the positions from left to right. Which numbers can go into the next position?
  - Any number that you haven't used yet. After you've tried one, what do you have to undo before you try the next?
  - Use backtracking. Swap each unused number into the current position, fill the rest recursively, and swap it back. Store a copy of each complete permutation.
followUps:
  - question: What changes if the numbers can repeat?
    answer: Try each distinct value only once per position. A set of the values that you've tried there is enough, or a count of the copies that are left.
  - question: How do you get the k-th permutation in sorted order without listing the others?
    answer: With m numbers, each first number starts (m - 1)! permutations. Divide k by that to pick the first number, and continue with the remainder.
  - question: How do you pick one permutation at random?
    answer: Use the Fisher-Yates shuffle. It makes the same swaps, but picks one random number for each position instead of trying them all.
signals:
  - Draws the tree of choices before writing code.
  - Undoes each choice.
  - Copies the finished permutation before storing it.
  - Says that the output alone has m · m! numbers.
