clarifications:
  - question: Is the array sorted?
    answer: The numbers come in any order.
    phrasings:
      - Are the values in ascending order?
      - Can I use binary search?
  - question: Can more than one number be missing?
    answer: Exactly one is missing. There are n distinct values, and the range has n + 1.
    phrasings:
      - Could two values be missing?
      - Is it possible that nothing is missing?
      - Are there duplicates?
  - question: Could the sum overflow a 32-bit integer?
    answer: The sum of 10,000 numbers fits. With 200,000 in the follow-up, it's about 20 billion, so use 64 bits.
    phrasings:
      - Do I need a long?
      - How large can the total get?
  - question: Do I have all the numbers in memory?
    answer: You have the whole array. But it's a nice property if your solution also works on a stream.
    phrasings:
      - Is it a stream?
      - Can I read the array more than once?
hints:
  - Take 4, 0, 5, 1, and 2. How do you see that 3 is missing? What would you do for a million numbers?
  - You know exactly which numbers should be there. What single value can you compute for the full range and compare with the array?
  - Remember the sum of the numbers. The sum of 0 to n is n(n + 1) / 2, and the difference is the missing number.
  - Use the Gauss sum formula in 64 bits, or XOR all numbers from 0 to n with all elements. With XOR, equal numbers cancel out, and nothing can overflow.
followUps:
  - question: What if the array is sorted?
    answer: Use binary search. Before the gap, nums[i] equals i, and after it, nums[i] is i + 1. Find the first index where they differ. If there's none, n is missing. That takes O(log n) time.
  - question: What if two numbers are missing?
    answer: XOR everything as before. The result is the XOR of the two missing numbers. Pick a bit that's set in it, and split all numbers into two groups by that bit. Each group is missing exactly one number.
  - question: What if the numbers arrive as a stream and you can't store them?
    answer: Both the sum and XOR still work, because you use each number once. You only have to know n in the end.
signals:
  - Tests 0 and n as the missing number.
  - Thinks about overflow, or uses XOR to avoid it.
  - Compares a hash set with the solutions that need constant space.
