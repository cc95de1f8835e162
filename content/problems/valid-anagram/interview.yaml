clarifications:
  - question: Can the strings have different lengths?
    answer: The lengths may differ. Then the strings aren't anagrams.
    phrasings:
      - Is the length always the same?
      - What if one string is longer?
  - question: Is it case-sensitive?
    answer: Start with lowercase letters only. In the follow-up, uppercase and lowercase letters are different characters.
    phrasings:
      - Should I ignore case?
      - Are a and A the same?
  - question: Are two empty strings anagrams?
    answer: Empty strings only come up in the follow-up. Two empty strings are anagrams of each other.
    phrasings:
      - What if both strings are empty?
      - Can a string be empty?
  - question: Are two equal strings anagrams of each other?
    answer: Two equal strings are anagrams. The order doesn't have to change.
    phrasings:
      - What if the strings are identical?
      - Does the order have to change?
  - question: How much extra memory can I use?
    answer: O(n) extra space is fine.
    phrasings:
      - Can I use a hash map?
      - Does it have to be constant space?
hints:
  - Compare aab and abb. They use the same letters, so why aren't they anagrams?
  - The order doesn't matter. What's left of a string if you ignore the order?
  - Only the number of times each character occurs. So remember a count for each character of the first string, and compare it with the second.
  - Use a hash map of counts. Add 1 for each character of the first string and subtract 1 for each character of the second. Sorting both strings works too, but it takes O(n log n).
followUps:
  - question: The strings are too long for memory, and you can read them only once. What changes?
    answer: Nothing. You only store one count per different character, no matter how long the strings are.
  - question: What if there are a billion different event IDs instead of characters?
    answer: Add up a good 128-bit hash of each ID, and compare the two sums. Equal multisets always have the same sum, and different ones almost never do. Don't use XOR, because two equal IDs cancel out.
  - question: How many characters do you have to replace to turn one string into an anagram of the other, if the lengths are equal?
    answer: Add up the positive differences between the counts. Each replacement turns a character you have too often into one that's missing.
signals:
  - Handles strings of different lengths.
  - Compares sorting with counting.
  - Asks which characters can occur before choosing an array of 26 counts.
