clarifications:
  - question: How large can the amount get?
    answer: The amount is between 0 and 10,000, and there are 1 to 10 different coins. As a follow-up, the amount goes up to 150,000.
    phrasings:
      - Can the amount be zero?
      - How many coins are there?
      - Can it be empty?
  - question: Are the coins sorted?
    answer: The coins come in no particular order.
    phrasings:
      - Is it sorted?
      - Do I have to sort the values first?
  - question: Can the same coin value appear twice?
    answer: All values are distinct. Duplicates wouldn't change the result anyway.
    phrasings:
      - Are there duplicates?
      - Are all denominations unique?
      - Can coins repeat in the list?
  - question: Can a coin be worth more than the amount?
    answer: Some coins may be worth more than the amount. Skip them.
    phrasings:
      - Are there coins too big to use?
      - Is every coin smaller than the target?
  - question: Will you call this many times with the same coins?
    answer: Assume a single call. If there were many, what would you keep between them?
    phrasings:
      - Is this a one-off call?
      - Should I optimize for repeated queries?
hints:
  - Try the greedy approach on the first example, always taking the largest coin that fits. What goes wrong?
  - Suppose the last coin you pay is `c`. What amount did you have to pay before it, and with how many coins?
  - So the result for an amount depends only on the results for smaller amounts. Plain recursion computes the same ones over and over. How many different amounts are there?
  - Use dynamic programming. Let `fewest[a]` be the minimum number of coins for amount `a`, and fill the table from 0 up. `fewest[a]` is 1 plus the smallest `fewest[a - c]` over all coins `c`.
followUps:
  - question: How would you return the coins, not just their number?
    answer: For each amount, also store the last coin of the best combination. Then start at the full amount and subtract the stored coin until you reach 0.
  - question: When does the greedy approach work?
    answer: It works if each coin is a multiple of the next smaller one, and also for most real currencies, such as 1, 2, 5, 10. Don't rely on it without checking your coins. For k coins, Pearson's algorithm does that in O(k³) time.
  - question: What if the amount is 10¹², and no coin is worth more than 1,000?
    answer: A table of that size is out of the question. But an optimal combination contains fewer than 1,000 coins other than the largest one. Otherwise, some of them would add up to a multiple of the largest coin, and you could replace them with fewer coins. So pay with the largest coin until about a million is left, and use the table for the rest.
signals:
  - Finds a counterexample to the greedy approach without being asked.
  - Defines the subproblem in words before writing the recurrence.
  - Marks impossible amounts in a way that can't overflow.
  - Returns 0 for amount 0 without a special case.
