clarifications:
  - question: Can I leave more than one slot free between two jobs?
    answer: You can leave as many slots free as you like.
    phrasings:
      - Do I have to alternate?
      - Is there a maximum gap?
  - question: Are the first and the last slot adjacent?
    answer: The slots form a line, so the first and the last one aren't adjacent.
    phrasings:
      - Is the schedule circular?
      - Does it wrap around?
  - question: Could the result overflow a 32-bit integer?
    answer: The result is at most 20,000, which fits into 32 bits.
    phrasings:
      - Do I need a long?
      - How large can the total get?
  - question: Do you need to know which jobs to run?
    answer: Just return the total value.
    phrasings:
      - Should I return the slots?
      - Is the total enough?
  - question: How much extra memory can I use?
    answer: A table of n values is a good start. Then try to do it with O(1) extra space.
    phrasings:
      - Does it have to be constant space?
      - Can I store intermediate results?
hints:
  - Try the second example. Why isn't it enough to compare the even slots with the odd ones?
  - Look at the last slot. You either run its job or you don't. Which slots can you still use in each case?
  - So the best total for the first i slots depends only on the best totals for i - 1 and i - 2 slots. Which of them do you have to remember?
  - Use dynamic programming. For each slot, take the maximum of "skip it" and "run it and skip the previous one". You need only the last two totals.
followUps:
  - question: What if the schedule repeats every day, so that the last slot is next to the first?
    answer: You can't use both of them. Solve the problem once without the first slot and once without the last, and take the maximum. Handle a single slot separately.
  - question: How do you return the chosen slots?
    answer: Keep the totals of all prefixes and walk back from the end. If the total for i slots is the same as for i - 1, skip slot i - 1. Otherwise, you ran its job, so continue with i - 2.
  - question: What if the machine needs k slots to cool down?
    answer: If you run job i, add its value to the best total that ends k + 1 slots earlier. Keep the last k + 1 totals in a ring buffer. That takes O(n) time and O(k) space.
signals:
  - Finds a counterexample to alternating or greedy choices.
  - Explains the recurrence in words before coding it.
  - Reduces the table to two variables.
  - Uses 64-bit arithmetic.
