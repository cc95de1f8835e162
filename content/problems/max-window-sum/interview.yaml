clarifications:
  - question: Does the window have to contain exactly k values?
    answer: It has to contain exactly k values, even if a shorter window has a larger sum.
    phrasings:
      - Can I use fewer than k?
      - Is a shorter window allowed?
  - question: Do you need the position of the window?
    answer: Just return the sum.
    phrasings:
      - Should I return the start index?
      - Is the sum enough?
  - question: Can all values be negative?
    answer: They can, and then the result is negative too.
    phrasings:
      - Is the result always positive?
      - Can the result be below zero?
  - question: Do I get all values up front, or do they arrive as a stream?
    answer: You get the whole array up front, and it fits in memory. It has 1 to 100,000 values, or up to 400,000 in the follow-up.
    phrasings:
      - How big can it get?
      - Can it be empty?
      - Does it fit in memory?
  - question: Can k be larger than the number of values?
    answer: k is between 1 and the number of values, so there is always at least one window.
    phrasings:
      - Can k be zero?
      - What range is k in?
  - question: Could the sum overflow a 32-bit integer?
    answer: The sum fits in 32 bits. In the follow-up, it can reach 8 × 10¹⁴, so use a 64-bit integer.
    phrasings:
      - Do I need a long?
      - How large can the sum get?
hints:
  - In the first example, add up the first three values, then the three that start one position later. Which values did you add twice?
  - Two neighboring windows have all but one value in common. How do you get from one sum to the next?
  - Remember the sum of the current window. When you move on, one value enters on the right and one leaves on the left.
  - Use a sliding window of fixed size. Start with the sum of the first k values, then add the new value and subtract the old one at each step.
followUps:
  - question: You get many queries with a different k each time. What can you prepare?
    answer: Compute the prefix sums once. The sum of any window is then the difference of two of them. Each query still has to compare n - k + 1 windows.
  - question: The values arrive as an endless stream. What do you store?
    answer: Keep the last k values in a ring buffer, along with their sum and the maximum so far. Each new value replaces the oldest one.
  - question: How do you find the maximum value in each window instead of its sum?
    answer: You can't subtract a value from a maximum. Use a monotonic deque of indices whose values decrease from front to back. Each index enters and leaves it at most once, so it takes O(n) time.
signals:
  - Doesn't start with a maximum of 0.
  - Notices that the sum needs 64 bits.
  - Explains what enters and what leaves the window, without being off by one.
