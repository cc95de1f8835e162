clarifications:
  - question: Does a word count if it equals the prefix?
    answer: A word starts with itself, so it counts.
    phrasings: ["Does the prefix have to be shorter than the word?", "Do exact matches count?"]
  - question: Can the same word appear more than once?
    answer: Words can repeat, and every copy counts.
    phrasings: ["Are the words distinct?", "Should I count duplicates?"]
  - question: Can a prefix be empty?
    answer: Every prefix and every word has at least one letter.
    phrasings: ["Are there empty strings?", "How short can a prefix be?"]
  - question: In which order should I return the counts?
    answer: Return one count per prefix, in the order of the prefixes, even if a prefix repeats.
    phrasings: ["Can prefixes repeat?", "Should I leave out prefixes that match nothing?"]
hints:
  - Which prefixes does the word cart count toward? Which of those does it share with cab?
  - There are too many prefixes to scan all the words for each one. What could you count ahead of time, while you read the words?
  - Store the words in a tree with one letter per level. What do all the words that pass through the same node have in common?
  - Build a trie with a counter in each node, and increment it for every word that passes through. To answer a prefix, walk to its node and return the counter, or 0 if the node is missing.
followUps:
  - question: How would you remove a word?
    answer: Check that the word is stored, using a second counter for the words that end at each node. Then walk its path and decrement the counters.
  - question: What if you need the words that end with a suffix?
    answer: Reverse every word before you insert it, and reverse each suffix before you look it up.
signals:
  - Counts while inserting, instead of searching a subtree for every prefix.
  - Counts a word in its last node, too.
  - Tests a repeated word, and a prefix that's longer than every word.
