clarifications:
  - question: Does an equal price count?
    answer: Prices can repeat, and only a strictly lower one counts.
    phrasings: ["Are there duplicates?", "What about ties?"]
  - question: Should I return indices or prices?
    answer: Return the cheaper day's index, counting from 0, or -1 if there's none.
    phrasings: ["Do you want the distance?", "Are the days zero-based?"]
  - question: Which day counts if several were cheaper?
    answer: Use the most recent one, whatever its price.
    phrasings: ["Is it the nearest or the cheapest?", "Do I need the lowest earlier price?"]
hints:
  - After the prices [3,7,8,5], which of these days could still be the answer for a future day?
  - Once a 5 has appeared, why can't an earlier 7 ever be the answer again?
  - The days that can still be an answer have rising prices. From which end do you remove them?
  - Keep a monotonic stack of indices. Pop every price that's at least today's, read the answer from the top, and push today.
followUps:
  - question: What if you also need the next cheaper day?
    answer: Run the same loop from right to left.
  - question: What if the prices arrive one at a time?
    answer: Keep the stack between calls. Each answer only depends on earlier days, and takes O(1) amortized time.
signals:
  - Explains why a popped day is never needed again.
  - Reads the answer after popping and before pushing.
  - Tests equal prices and an empty stack.
