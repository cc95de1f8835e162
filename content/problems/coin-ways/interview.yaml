clarifications:
  - question: How large can the amount get?
    answer: The amount is between 0 and 5,000, or up to 150,000 in the follow-up. There are 1 to 10 coins.
    phrasings:
      - Can the amount be zero?
      - How many coins are there?
      - Can it be empty?
  - question: Are the coins sorted?
    answer: The coins come in no particular order.
    phrasings:
      - Is it sorted?
      - Can I assume an order?
  - question: Can the same coin value appear twice?
    answer: All coin values are different.
    phrasings:
      - Are there duplicates?
      - Are all denominations unique?
  - question: Can a coin be worth more than the amount?
    answer: Some coins may be worth more than the amount. They can't be part of any combination.
    phrasings:
      - Are there coins too big to use?
      - Is every coin smaller than the target?
  - question: Will you call this many times with the same coins?
    answer: Assume a single call. If there were many, one table for the largest amount would cover them all.
    phrasings:
      - Is this a one-off call?
      - Should I optimize for repeated queries?
hints:
  - List the combinations for coins 1, 2, and 4 and amount 5. How do you make sure that you don't count both 2 + 1 and 1 + 2?
  - Use the coins in a fixed order. A combination either contains the current coin or it doesn't. If it does, remove one. What amount is left?
  - For each amount, remember the number of combinations that use only the coins so far. When you add a coin, which smaller amount does each entry depend on?
  - Use dynamic programming, as in the unbounded knapsack problem. Loop over the coins first, then over the amounts in ascending order, and add `ways[a - coin]` to `ways[a]`.
followUps:
  - question: What do you count if you swap the two loops?
    answer: You count sequences, so 2 + 1 and 1 + 2 are different. Every coin can then be the last one for every amount.
  - question: What if you only have a limited number of each coin?
    answer: With at most s coins of value c, the new `ways[a]` is the sum of the old `ways[a]`, `ways[a - c]`, and so on down to `ways[a - s·c]`. Keep it as a sliding window sum, and each coin still takes O(amount) time.
  - question: What if the amount is 10¹⁸ and the coins add up to at most 100?
    answer: The counts follow a linear recurrence whose order is the sum of the coin values. Use fast exponentiation of a matrix or polynomial, which takes only O(log amount) multiplications.
signals:
  - Asks whether the order of the coins matters, or notices that it doesn't.
  - Explains why the loop over the coins has to be the outer one.
  - Sets the count for amount 0 to 1 and can say why.
