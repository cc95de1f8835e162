clarifications:
  - question: How many words are there, and how long are they?
    answer: There are up to 1,000 words with 1 to 20 letters each.
    phrasings:
      - Can a word be empty?
      - How large is the dictionary?
  - question: Can the same word be listed twice?
    answer: All words are distinct. Duplicates wouldn't change the result anyway.
    phrasings:
      - Are there duplicates?
      - Are the words unique?
  - question: Are the words sorted?
    answer: They come in no particular order.
    phrasings:
      - Is the dictionary in alphabetical order?
      - Are the words ordered by length?
  - question: Does case matter?
    answer: The string and the words have only lowercase letters.
    phrasings:
      - Are there uppercase letters?
      - Which characters can appear?
  - question: Will you check several strings with the same words?
    answer: Assume a single call. If there were many, how would you store the words?
    phrasings:
      - Is it worth preprocessing the words?
      - Is this a one-off call?
hints:
  - Split "cabinn" into the words "cab", "cabin", and "inn", always taking the longest word that fits. What goes wrong? Would the shortest word always work?
  - Suppose you've matched some words at the start. What do you need to know about them to continue?
  - Only the index where the remaining suffix starts matters, and there are at most 300 of them. How can you avoid solving the same suffix twice?
  - Use dynamic programming over prefixes. The empty prefix can be split. From each index that you can reach, try every word, and mark the index where it ends. Return whether you've marked the end of the string.
followUps:
  - question: How would you return one way to split the string?
    answer: When you mark an index for the first time, store the word that got you there. Then start at the end of the string, and go back word by word.
  - question: And all the ways?
    answer: There can be exponentially many, so no algorithm is fast in general. Use backtracking, but find out first which suffixes can be split, so that you never run into a dead end.
  - question: The dictionary has a million words. What do you change?
    answer: Don't try every word at each index. Put the words in a trie, and follow the letters of the string from there until no word matches anymore. That takes at most as many steps as the longest word has letters.
signals:
  - Finds a counterexample to always taking the longest word.
  - Explains that only the index matters, not the words before it.
  - Starts with the empty prefix as the base case.
