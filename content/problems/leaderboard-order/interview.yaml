clarifications:
  - question: Should I return each player's place, or the players in order?
    answer: Return the players' indices in order, starting with the winner.
    phrasings: ["What does the result contain?", "Do I return ranks or indices?"]
  - question: Can two players share a place?
    answer: Every player gets their own place. If points and time are equal, the lower index comes first.
    phrasings: ["How do I break ties?", "What if two results are identical?"]
  - question: Are the indices zero-based?
    answer: The first player has index 0.
    phrasings: ["Do players start at 0 or 1?", "How are the players numbered?"]
hints:
  - Put three players in order by hand, with points [5,9,5] and seconds [30,40,20].
  - Given any two players, how do you decide who comes first?
  - If you rearrange the points, you lose track of whose they are. What could you rearrange instead?
  - Sort the indices with a key or comparator that uses points descending, then seconds, and then the index.
followUps:
  - question: What if you only need the top ten?
    answer: Keep the best ten so far as you scan, for example in a heap with the worst of them on top.
  - question: How would you return each player's place?
    answer: Walk through the sorted indices, and write each position into an array at that player's index.
signals:
  - Keeps each player's points and time together.
  - Uses the library's sort with a key or comparator.
  - Handles both tiebreaks, and knows whether the sort is stable.
