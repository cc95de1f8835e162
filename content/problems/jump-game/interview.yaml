clarifications:
  - question: Can a value point past the end of the array?
    answer: A value may be larger than the rest of the array. You can still stop at the last index, because the value is a maximum.
    phrasings:
      - What if I overshoot the last index?
      - Do jumps always stay inside the array?
  - question: Can values be negative?
    answer: All values are 0 or more.
    phrasings:
      - Is there a minimum value?
      - What range do the values have?
  - question: How large can the array get?
    answer: There are 1 to 10,000 values.
    phrasings:
      - Can it be empty?
      - How many elements are there?
  - question: Can I modify the array?
    answer: Feel free to modify it. Nobody uses it afterward.
    phrasings:
      - Is it OK to change the input?
      - Do you still need the values?
hints:
  - Try the second example. Which indices can you reach, and what do they have in common?
  - If you can reach index 5, can you also reach index 4? Why?
  - So the indices you can reach have no gaps. A single number describes all of them. Which one?
  - Use a greedy scan and keep the farthest index you can reach so far. Each index i up to that point extends it to i + nums[i], if that's farther. If the scan gets past the farthest index, you're stuck.
followUps:
  - question: What's the minimum number of jumps to the last index?
    answer: Think of it as a breadth-first search. All indices you can reach with k jumps form a range. Scan that range and keep the farthest index you can reach from it, which is where the range for k + 1 jumps ends. That's still O(n) time and O(1) space.
  - question: What if you have to jump exactly nums[i] indices, either to the left or to the right?
    answer: Then the indices you can reach may have gaps, so a single number isn't enough. Treat the array as a graph with up to two edges per index, and run a breadth-first search. That takes O(n) time and space.
signals:
  - Starts with recursion or dynamic programming and states its cost.
  - Notices that the reachable indices have no gaps.
  - Tests an array with a single element, and a zero that you can jump over.
