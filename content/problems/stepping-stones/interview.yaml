clarifications:
  - question: Can I jump backward?
    answer: Every jump goes forward.
    phrasings: ["Can I go back to an earlier stone?", "Do I only move to the right?"]
  - question: Can I jump a distance between the two lengths?
    answer: A jump is exactly shortJump or exactly longJump positions long.
    phrasings: ["Are the two lengths a range?", "Can I make a shorter jump?"]
  - question: Does jumping past the end count?
    answer: You have to land exactly on the last position.
    phrasings: ["Can I overshoot?", "Do I have to land on the last stone?"]
  - question: Can I mix the two jumps?
    answer: You can use each length as often as you like, in any order.
    phrasings: ["Do the jumps have to alternate?", "Is there a limit on long jumps?"]
hints:
  - In the second example, find both routes to index 5. Does it matter which one you took?
  - You're standing on a stone. What would you need to know about the two places where you can land?
  - Write a function that returns whether you can finish from index i. Which indices give you the answer right away?
  - Use memoization. You can finish from a stone if you can finish after either jump. Store the result for each index, even when it's false.
followUps:
  - question: What if you had a list of k jump lengths?
    answer: Loop over the lengths, and stop at the first one that works. There are still n states, so it takes O(n · k) time.
  - question: How would you find the fewest jumps?
    answer: Return 0 on the last stone and infinity for a dead end. On any other stone, return 1 plus the smaller result of the two jumps.
signals:
  - Says what the recursive function returns before writing it.
  - Checks the bounds before reading the array.
  - Stores false results, and can tell them from missing ones.
