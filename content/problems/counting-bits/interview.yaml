clarifications:
  - question: How large can n get?
    answer: n is between 0 and 100,000. As a follow-up, it goes up to a million.
    phrasings:
      - Can n be negative?
      - What range is n in?
  - question: Can I use the built-in bit count?
    answer: It would pass, but show me how you'd do it without one.
    phrasings:
      - Is bitCount allowed?
      - May I call a library function?
  - question: Does the returned array count as extra space?
    answer: The returned array doesn't count. Besides that, try to use constant space.
    phrasings:
      - How much memory may I use?
      - Is O(n) space fine?
  - question: Will you call this many times with different values of n?
    answer: Assume a single call. For many calls, you'd build the table once for the largest n.
    phrasings:
      - Should I cache the table?
      - Is this a one-off call?
  - question: What should I return for n = 0?
    answer: Return `[0]`. The table always includes 0.
    phrasings:
      - Is zero a valid input?
      - Can the table have just one entry?
  - question: Does the array include n itself?
    answer: It does. The array covers 0 to n, so it has n + 1 elements.
    phrasings:
      - Do I stop right before n?
      - How long is the returned array?
hints:
  - Write the numbers 0 to 7 in binary, one below the other. Where do you see the rows for 0 to 3 again?
  - 13 is 1101 in binary. Which smaller number do you get if you remove the last bit, and how many 1 bits does it have?
  - Removing the last bit of i leaves `i >> 1`. Its count is already in your table, so you only have to add the last bit.
  - Use dynamic programming with the recurrence `count[i] = count[i >> 1] + (i & 1)`.
followUps:
  - question: How would you count the bits of a single 64-bit number?
    answer: Call the built-in function, which compiles to one instruction on most processors. Without it, clear the lowest set bit with `x & (x - 1)` and count the steps.
  - question: What if you only need the total for all numbers from 0 to n, and n is 10¹⁸?
    answer: Count each bit position separately. Bit b repeats with a period of `2^(b+1)`, and it's set in the second half of each period. So you can compute how often it's set directly, which takes O(log n) time in total.
  - question: How would you list only the numbers with exactly k bits set, in ascending order?
    answer: Start with `2^k - 1` and use Gosper's hack to get from each number to the next one. It takes a few operations per number, so you never look at the others.
signals:
  - Looks for a relation between entries instead of counting each number separately.
  - Explains why the entry it needs is already in the table.
  - Returns n + 1 entries and handles n = 0 without a special case.
