clarifications:
  - question: Do the remaining digits have to be adjacent?
    answer: You can delete digits anywhere, so the remaining ones don't have to be adjacent. They keep their order.
    phrasings: ["Is it a substring or a subsequence?", "Can I delete from the middle?"]
  - question: Do I add up the digits of both strings?
    answer: Add up the digits of just one string. If both end up as "95", the sum is 14.
    phrasings: ["Does each match count twice?", "Do I read the result as a number?"]
  - question: Do I have to keep as many digits as possible?
    answer: Only the sum matters, so a shorter string can be better.
    phrasings: ["Does the length matter?", "Does deleting cost anything?"]
  - question: Can the strings have different lengths?
    answer: The lengths can differ, and each is between 1 and 500.
    phrasings: ["Are the strings equally long?", "Can a string be empty?"]
hints:
  - Try "19" and "91". Why can't you keep both digits, and which one should you keep?
  - Look at the last digit of each string. What can you do if they're equal? What has to happen if they differ?
  - Let best[i][j] be the answer for the first i digits of one string and the first j of the other. Which neighbors does it depend on?
  - Use dynamic programming, as for the longest common subsequence. If the two digits match, add their value to the diagonal neighbor. Otherwise, take the larger of the cells above and to the left.
followUps:
  - question: How would you return the digits that you keep?
    answer: Keep the whole table, and walk back from the last cell. On a match, record the digit and move diagonally. Otherwise, move to the larger neighbor. Reverse the digits at the end.
  - question: What if you want to minimize the sum of the deleted digits?
    answer: Add up all the digits of both strings, and subtract twice the largest sum that you can keep.
signals:
  - Recognizes a common subsequence in which each match has its own value.
  - Defines the table by prefixes, with a row and a column for the empty string.
  - Converts a character to its digit value.
