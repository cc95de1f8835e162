clarifications:
  - question: Can palindromes overlap?
    answer: Overlapping palindromes all count, and so do palindromes inside other ones.
    phrasings:
      - Do nested palindromes count?
      - Can two substrings share letters?
  - question: Could the result overflow a 32-bit integer?
    answer: A 32-bit integer is enough. Even for 5,000 equal letters in the follow-up, the result is about 12.5 million.
    phrasings:
      - Do I need a long?
      - How large can the count get?
  - question: Are there spaces, punctuation, or uppercase letters?
    answer: The string has only lowercase letters.
    phrasings:
      - Which characters can appear?
      - Does case matter?
  - question: How fast does it have to be?
    answer: O(n²) time passes, but O(n³) doesn't. Try not to store a result for every substring.
    phrasings:
      - Do you expect a linear solution?
      - Can I check every substring?
      - Can I use extra memory?
hints:
  - Write down all palindromes in "noon". Which of them contain a shorter one in the middle?
  - If "oo" is a palindrome, what do you have to compare to find out whether "noon" is one too?
  - Palindromes with the same center are nested, like "oo" inside "noon". If you know how far they reach from a center, how many of them are there?
  - Expand around each of the 2n - 1 centers, which are the letters and the gaps between them. Each step with matching ends adds 1 to the count. Stop at the first mismatch.
followUps:
  - question: How would you count only distinct palindromes?
    answer: Put them in a hash set. That works for short strings, but comparing and storing substrings costs up to O(n³). A string of n letters has at most n distinct palindromes, and a palindromic tree finds them all in linear time.
  - question: You get many queries, each asking for the number of palindromes between two indices. What do you precompute?
    answer: Let count[i][j] be the result for the letters from i to j. It's count[i+1][j] + count[i][j-1] - count[i+1][j-1], plus 1 if the whole range is a palindrome. The table takes O(n²) time and space, and then each query takes O(1).
signals:
  - Covers both kinds of centers, letters and gaps.
  - Stops an expansion at the first mismatch and explains why that's safe.
  - Estimates the maximum result before choosing an integer type.
