clarifications:
  - question: Does case matter?
    answer: The keys contain only lowercase letters.
    phrasings:
      - Is the comparison case-sensitive?
      - Are A and a the same?
  - question: Are the keys sorted?
    answer: The keys come in no particular order.
    phrasings:
      - Is the array in alphabetical order?
      - Can I rely on the order of the strings?
  - question: Can the same key appear more than once?
    answer: Keys can repeat. That doesn't change the result.
    phrasings:
      - Are there duplicates?
      - Are all keys distinct?
  - question: What should I return if there's only one key?
    answer: Return the whole key.
    phrasings:
      - What if the array has a single element?
      - What is the prefix of one string?
hints:
  - "Take the keys `cart`, `card`, and `cat`. How many characters do the first two share? How many are left once you've looked at the third?"
  - Can the shared prefix ever get longer when you add another key?
  - It can only get shorter. So all you have to remember is how many characters of the first key are still shared.
  - Use horizontal scanning. Compare each key with the first one, character by character, up to the length that's still shared. Where they differ or a key ends, you have the new length.
followUps:
  - question: Keys are added and deleted all the time, and you need the shared prefix after each change. What do you do?
    answer: Keep the keys in a sorted set. The prefix that the smallest and the largest key share is shared by all keys in between. So each change costs one insertion or deletion, and then you compare just two keys.
  - question: For each new key, you want to know the longest prefix it shares with any existing key. How do you find it?
    answer: Store the existing keys in a trie. Follow the characters of the new key from the root until there's no matching child. The depth you reach is the length of the prefix. Alternatively, look up the new key's two neighbors in a sorted set.
signals:
  - Notices that the prefix can only get shorter.
  - Handles a key that ends before the others without reading past its end.
  - Tests a single key, an empty key, and keys without a common prefix.
