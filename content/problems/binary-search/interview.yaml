clarifications:
  - question: Can I use the library's binary search?
    answer: In production, you should. Here, please write it yourself.
    phrasings:
      - May I call bisect or Arrays.binarySearch?
      - Should I implement it from scratch?
  - question: Can the target be outside the range of the array?
    answer: The target can be smaller or larger than every element. It's between -9,999 and 9,999, or any 32-bit integer in the follow-up.
    phrasings:
      - Is the target always between the first and the last element?
      - Can it be larger than all values?
  - question: Do you prefer a loop or recursion?
    answer: Use whichever you like. Be ready to tell me how much memory it takes.
    phrasings:
      - Can I write it recursively?
      - Does it have to be iterative?
  - question: Do I have to check that the array is sorted?
    answer: It's always sorted. Checking that would take longer than the search.
    phrasings:
      - Can I trust the input?
      - What if the array isn't sorted?
hints:
  - Compare the target with the element in the middle. If that element is too small, which elements can you rule out?
  - You can rule out the middle and everything to its left. So what do you have to remember about the part that's left?
  - Remember its first and its last index. What do they look like when no element is left?
  - Use binary search. While `low <= high`, compare the element in the middle, and continue with `low = mid + 1` or `high = mid - 1`. If the loop ends, return -1.
followUps:
  - question: What changes if values can repeat, and you need the first occurrence?
    answer: Don't stop when you find the target. Remember the index, and keep searching to the left of it. That way, it still takes O(log n), even if all values are equal.
  - question: You don't know the length of the array, and reading past its end gives an error. How do you search it?
    answer: Find the end first. Probe the indices 1, 2, 4, 8, and so on, until you get an error or a value that isn't smaller than the target. Then run a binary search on the last interval. That takes O(log p) time, where p is the position of the target.
  - question: A binary search on a huge array is slower than you'd expect. Why?
    answer: Nearly every step reads a distant part of memory, so it's a cache miss. A B-tree or the Eytzinger layout stores the values that you compare first next to each other.
signals:
  - Says whether `high` is included in the range, and sticks to it.
  - Makes sure that the range shrinks in every step.
  - Tests a single element, the first and the last element, and a missing target.
