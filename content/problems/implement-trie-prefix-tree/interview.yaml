clarifications:
  - question: What happens if I insert the same word twice?
    answer: Inserting a word again changes nothing.
    phrasings:
      - Are there duplicates?
      - Do I have to count the words?
  - question: Does a word count as its own prefix?
    answer: Every word starts with itself.
    phrasings:
      - Does startsWith match the complete word?
      - Can the prefix be a whole word?
  - question: Which characters can appear?
    answer: Only the lowercase letters from a to z. Words and prefixes are never empty.
    phrasings:
      - Are there capitals or digits?
      - Can a word be empty?
  - question: Which methods are called most often?
    answer: Expect all three in any order. Each should depend only on the length of its argument.
    phrasings:
      - What should I optimize for?
      - Do all inserts come first?
hints:
  - Insert stash and stage. Which part could the two share?
  - Think of each word as a path with one step per letter. What does it mean if the path for a prefix exists?
  - Then some word starts with it. But the path for sta exists, too. How do you tell whether a word ends there?
  - Give each node a map from letters to children, and a flag for the end of a word. insert creates the missing nodes, and both lookups follow the path. Only search checks the flag.
followUps:
  - question: Would you store the children in an array or in a hash map?
    answer: An array of 26 is faster, but most of its slots stay empty. A map only stores the children that exist, and it works for any alphabet.
  - question: How do you count the words with a given prefix?
    answer: Store a count in each node. When you insert a new word, add 1 to every node on its path.
  - question: How would you delete a word?
    answer: Clear its flag. Then remove the nodes at the end of its path that have no children and no flag, or startsWith would still find them.
signals:
  - Explains why a hash set isn't enough for prefixes.
  - Marks the end of a word with a flag instead of looking for a leaf.
  - Shares the lookup between search and startsWith.
  - Tests a word that's a prefix of another one, in both orders.
