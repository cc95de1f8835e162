clarifications:
  - question: How long can the text be?
    answer: It has 2 to 30,000 lowercase letters. As a follow-up, it can have 1 to 100,000 printable ASCII characters.
    phrasings:
      - Can it be empty?
      - Which characters can it contain?
  - question: Do the two occurrences have to be adjacent?
    answer: There can be any number of characters between them.
    phrasings:
      - Do they have to follow each other directly?
      - Can there be other text in between?
  - question: Does it matter if a substring occurs more than twice?
    answer: Two occurrences are enough. Only the length counts.
    phrasings:
      - Is a third occurrence better?
      - Do I have to count the occurrences?
  - question: Is it case-sensitive?
    answer: Start with lowercase letters only. In the follow-up, a and A are different characters.
    phrasings:
      - Should I ignore case?
      - Are spaces and punctuation significant?
  - question: Can I rely on hashes to compare substrings?
    answer: Hashes are fine if you also compare the actual characters when two of them match. Some inputs are designed to cause collisions.
    phrasings:
      - Is a rolling hash OK?
      - Do I have to worry about hash collisions?
hints:
  - Write down all suffixes of `entente`. Where do you see the repeated `ente`?
  - A repeated substring is a common prefix of two suffixes. How could you arrange the suffixes so that you only have to compare a few pairs?
  - In sorted order, suffixes with a long common prefix are next to each other. So remember the length of the common prefix for each pair of neighbors.
  - Use a suffix array with the longest common prefixes. For linear time, build a suffix automaton. Binary search on the length with a rolling hash also works, if you check for collisions.
followUps:
  - question: What if the occurrences must not overlap?
    answer: For each group of suffixes with a common prefix, look at the first and the last start index. The length is limited by their distance. In a suffix automaton, keep the first and last end position of each state.
  - question: How would you find the longest substring that occurs at least k times?
    answer: In the suffix array, slide a window over k - 1 neighboring common prefixes. Take the minimum of each window and return the largest of them.
  - question: How would you find the longest common substring of two texts?
    answer: Join them with a character that occurs in neither. Then look for neighboring suffixes that come from different texts, and take the longest common prefix.
signals:
  - Sees that a repeated substring is a common prefix of two suffixes.
  - Asks about overlaps and ties.
  - Knows what a hash collision would do to the result.
  - Compares the memory of the different data structures.
