clarifications:
  - question: Do the accepted letters have to form a whole word?
    answer: They only have to be the start of some word.
    phrasings: ["Does a prefix of a word count?", "What if I stop typing in the middle of a word?"]
  - question: What if a typed string has no typo?
    answer: Return its full length.
    phrasings: ["What if every letter matches?", "Should I return -1 when there is no mistake?"]
  - question: Do the letters after a typo count?
    answer: Counting stops at the first letter that isn't accepted.
    phrasings: ["Can I skip a wrong letter?", "Can the match start in the middle?"]
  - question: Can the arrays contain duplicates?
    answer: Both arrays can contain duplicates, and neither has to be sorted.
    phrasings: ["Are the words distinct?", "Is the dictionary sorted?"]
hints:
  - With the words cart, cab and dog, type carp one letter at a time. Which words still match after each letter?
  - Both cart and cab start with ca. Could you store those two letters once, and compare them only once?
  - Arrange the words in a tree with one letter per level. What does it mean if the current node has no child for the next typed letter?
  - Insert every word into a trie. For each typed string, walk down from the root, and count your steps until a child is missing or the string ends.
followUps:
  - question: What if the letters arrive one keystroke at a time?
    answer: Keep the current node between keystrokes. Each new letter then takes one step.
  - question: How would you suggest a replacement for the wrong letter?
    answer: The children of the last node you reached are exactly the letters that could come next.
signals:
  - Processes the dictionary once instead of scanning it for every typed string.
  - Starts every insertion and every lookup at the root.
  - Tests a typed string that's shorter than a word, and one that's longer.
