clarifications:
  - question: Can one code start with another code?
    answer: One code can be a prefix of another. If a number starts with both, the longer one wins.
    phrasings: ["Can several codes match the same number?", "Can codes overlap?"]
  - question: Does part of a code count as a match?
    answer: The number has to start with the entire code.
    phrasings: ["What if only the first digits of a code match?", "What if the code is longer than the number?"]
  - question: Do leading zeros matter?
    answer: Codes and numbers are strings, so 07 and 7 are different.
    phrasings: ["Can I convert them to integers?", "Can a code start with 0?"]
  - question: Are the codes sorted?
    answer: The codes are distinct, and can be in any order.
    phrasings: ["Do the shorter codes come first?", "Can a code appear twice?"]
hints:
  - With the codes 4 and 4170, read 41755 one digit at a time. When does the longer code stop matching, and what do you fall back to?
  - Store the codes so that one pass over a number visits every code that it starts with. How would you tell a whole code like 4 from a partial one like 417?
  - Use a tree with one digit per level, and mark the nodes where a code ends. The last node that you reach may not be marked. What should you remember along the way?
  - Build a trie with an end-of-code flag. Walk it for each number, and note the depth whenever you pass a flag. When you can't go on, return the number up to the last depth you noted.
followUps:
  - question: What if the shortest matching code should win?
    answer: Return as soon as you reach the first flag.
  - question: How would you return the price of each call?
    answer: Store the price in the node where its code ends, and remember the last price that you pass.
signals:
  - Marks where each code ends, instead of treating every node or only leaves as codes.
  - Remembers the last complete code while walking further.
  - Tests a number that follows a longer code only partway.
