clarifications:
  - question: Which characters can the string contain?
    answer: It has 1 to 100,000 lowercase letters. As a follow-up, it may have 500,000 characters, including uppercase letters and digits.
    phrasings:
      - Can it be empty?
      - How long can the text be?
      - Is it only lowercase letters?
  - question: Are uppercase and lowercase letters different characters?
    answer: Start with lowercase letters only. In the follow-up, b and B are different characters.
    phrasings:
      - Is it case-sensitive?
      - Should I ignore case?
  - question: Do repeated characters have to be adjacent?
    answer: They can be anywhere in the string.
    phrasings:
      - Does a repeat only count if it's right next to it?
      - Are equal characters grouped together?
  - question: Can I read the string more than once?
    answer: It's in memory, so you can make as many passes as you like.
    phrasings:
      - Is the text a stream?
      - Is a second pass allowed?
  - question: Do you want the character or its index?
    answer: Return the index, starting at 0.
    phrasings:
      - Should I return the character itself?
      - Is the index zero-based?
hints:
  - In `rrwrsww`, when can you be sure that `s` is unique? Is it enough to look at the characters before it?
  - You can't decide until you've read the whole string. What do you need to know about each character by then?
  - Remember how often each character occurs. Then the first character with a count of 1 is the one you want.
  - Use a hash map of counts and two passes. Count in the first pass, and look up the counts in the order of the string in the second.
followUps:
  - question: The characters arrive as a stream, and you need the first unique one after each of them. How do you do that?
    answer: Keep the counts and a queue of candidates. Add a character to the queue when you first see it. Before you report the front, remove characters from it while their count is above 1. Each character enters and leaves at most once, so it's O(1) amortized.
  - question: The text is a huge file, and you only want to read it once. What changes?
    answer: For each character, store its first index and whether it came back. At the end, return the smallest first index among those that didn't.
  - question: What if the elements are billions of different IDs instead of characters?
    answer: The hash map may no longer fit into memory. Split the IDs by hash into parts that do, solve each part, and take the smallest index.
signals:
  - Counts first and decides afterward.
  - Makes the second pass over the string, not over the map.
  - Says that the space depends on the number of different characters, not on the length.
