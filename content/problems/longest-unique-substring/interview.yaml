clarifications:
  - question: Are uppercase and lowercase letters the same?
    answer: They're different characters. The text can contain any printable ASCII character, including spaces.
    phrasings:
      - Is it case-sensitive?
      - Which characters can it contain?
      - Are there spaces?
  - question: What should I return for an empty string?
    answer: The text has 0 to 50,000 characters, or up to 500,000 in the follow-up. For an empty one, return 0.
    phrasings:
      - Can it be empty?
      - How long can the text be?
  - question: Do you need the substring itself?
    answer: Just return the length.
    phrasings:
      - Should I return the start and end?
      - Is the length enough?
  - question: Can I skip characters?
    answer: The characters have to be consecutive in the text.
    phrasings:
      - Do the characters have to be adjacent?
      - Is this about subsequences?
hints:
  - Go through `abcbad` from left to right. What happens when you reach the second b?
  - You can't keep both b's, so the substring has to start after the first one. Do you have to check the characters in between again?
  - You don't, because they're still unique. What do you have to remember about each character to know where the new start is?
  - Use a sliding window and a map from each character to its last index. If the new character is already in the window, move the start just past its last index. Never move the start back.
followUps:
  - question: What changes if the text can contain any Unicode character?
    answer: "First decide what counts as a character: a code point, or what the user sees as one. Then use a hash map instead of an array, and iterate over code points rather than bytes or 16-bit units."
  - question: Each character may appear up to k times. How do you adapt the solution?
    answer: Count the characters in the window. While the new character appears more than k times, remove characters from the start. It's still O(n), because each character enters and leaves the window at most once.
  - question: The text is an endless stream. What do you have to store?
    answer: The last index of each character, the start of the window, and the best length so far. You don't need the text itself.
signals:
  - Moves the start of the window forward only, and can name a text where that matters.
  - Explains why each character is processed only once.
  - Handles an empty text, and a best substring at the very end.
