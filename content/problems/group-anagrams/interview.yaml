clarifications:
  - question: Which characters can the words contain?
    answer: They contain only lowercase letters from a to z.
    phrasings:
      - Is it case-sensitive?
      - Are there spaces or accents?
  - question: What do I do with empty words?
    answer: Treat them like any other word. They're all anagrams of each other.
    phrasings:
      - Do empty strings form a group?
      - Should I skip words without letters?
  - question: Do you need a name for each group?
    answer: Just return the lists of words.
    phrasings:
      - Should I return a map?
      - Do you want the sorted letters as well?
  - question: What do I do with a word that has no anagram?
    answer: Return it as a group of one word.
    phrasings:
      - Should I drop groups of one?
      - Do single words count as a group?
  - question: How many words are there?
    answer: There are 1 to 10,000 words, or up to 100,000 in the follow-up. You get them all at once, and they fit in memory.
    phrasings:
      - Can it be empty?
      - Does it fit in memory?
      - Do the words arrive as a stream?
hints:
  - Compare `post`, `stop`, and `spot` by hand. What do you do with the letters to see that they belong together?
  - Can you compute a key for each word so that two words have the same key exactly if they're anagrams?
  - The sum of the letters isn't enough, because `ad` and `bc` have the same one. What about the letters in sorted order?
  - Use a hash map from the sorted letters to the list of words. For long words, use the 26 letter counts as the key instead.
followUps:
  - question: What if the words don't fit into memory?
    answer: Write each word to one of many files, chosen by a hash of its key. A group never spans two files, so you can process them one at a time. That's the shuffle step of MapReduce.
  - question: Words arrive one at a time, and for each you report how many anagrams came before it. What changes?
    answer: Store a count per key instead of a list. Each word then costs only its own length.
  - question: What if the words are in Unicode?
    answer: Agree on normalization and case first, because é can be one code point or two. Then sort the code points, or count them in a map instead of an array of 26.
signals:
  - States what makes a good key before choosing one.
  - Compares sorting with counting, depending on the length of the words.
  - Keeps the duplicates within a group.
