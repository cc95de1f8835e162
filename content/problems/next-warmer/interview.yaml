clarifications:
  - question: Does an equal reading count as warmer?
    answer: Readings may repeat, but only a strictly higher one counts.
    phrasings:
      - Are there duplicates?
      - What if two readings are the same?
      - Is it greater, or greater than or equal?
  - question: Do the readings wrap around at the end?
    answer: Nothing comes after the last reading.
    phrasings:
      - Is the array circular?
      - Does the first reading follow the last one?
  - question: Are there only a few different temperatures?
    answer: Readings are between 30 and 100. But as a follow-up, they can be any number up to a billion, so try to do without a table of temperatures.
    phrasings:
      - Is the range of values small?
      - Are the readings whole degrees?
  - question: Do I get all readings up front, or do they arrive one at a time?
    answer: You have the whole array. We can talk about a stream afterward.
    phrasings:
      - Is it a stream?
      - Can I look ahead?
  - question: How much extra memory can I use?
    answer: O(n) extra space is fine.
    phrasings:
      - Can I use another data structure?
      - Does it have to be constant space?
hints:
  - Take the readings 73, 70, 68, and then 71. For which minutes is 71 the next higher reading?
  - "Don't search ahead from each minute. Instead, ask of each new reading: which earlier minutes have been waiting for it?"
  - Keep the minutes that are still waiting. Their readings never increase, so the coldest ones are always the most recent ones.
  - Use a monotonic stack of indices. Pop every index with a lower reading, and store the distance. Then push the current index.
followUps:
  - question: The readings arrive one by one and never end. What can you return, and what do you have to store?
    answer: You can return a minute's result as soon as its higher reading arrives. Until then, it stays on the stack. If the temperature keeps falling, the stack keeps growing, so a real system would give up on a minute after some time.
  - question: Can you do it with O(1) extra space besides the result?
    answer: Yes. Go from right to left and use the results you already have to jump ahead. If the next reading isn't higher, jump to its next higher one, and so on. It's still O(n) in total.
  - question: What if the array is circular?
    answer: Go through it twice with the same stack, but push indices only in the first round. That's still O(n).
signals:
  - Explains why the readings on the stack never increase.
  - Counts pushes and pops to show that the nested loops are linear.
  - Asks about equal readings and about minutes without a higher one.
