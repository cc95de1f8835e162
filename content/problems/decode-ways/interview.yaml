clarifications:
  - question: Can the string start with a 0?
    answer: It may start with a 0. Then there's no message it could stand for.
    phrasings:
      - Are leading zeros possible?
      - What if the first digit is 0?
  - question: Does the message have to make sense?
    answer: Any sequence of letters counts, even if it isn't a word.
    phrasings:
      - Do I have to look up words?
      - Are only real words allowed?
  - question: How many messages can there be?
    answer: The number of messages always fits in a signed 32-bit integer.
    phrasings:
      - Do I need a long?
      - Can the count overflow?
  - question: How long can the string get?
    answer: It has 1 to 100 digits.
    phrasings:
      - Can it be empty?
      - What's the maximum length?
hints:
  - Decode "121" by hand. What choice do you have at the first digit, and what's left after each option?
  - Look at the end instead. The last letter takes up either one digit or two. When is each of them possible?
  - The number of ways for the first i digits depends only on the numbers for i - 1 and i - 2 digits. What does a 0 change?
  - Use dynamic programming. Start with 1 way for no digits. For each digit, add the previous count if the digit isn't 0, and the count before that if the last two digits form a number from 10 to 26. You only need the last two counts.
followUps:
  - question: What if some digits are unreadable and marked with an asterisk, which can be any digit from 1 to 9?
    answer: The recurrence stays the same, but you multiply each count by the number of digits that fit. A single asterisk has 9 options. After a 1, it has 9 options as part of a pair, and after a 2, it has 6. The result grows quickly, so return it modulo some prime.
  - question: How would you list the messages instead of counting them?
    answer: Use backtracking and try one digit and then two digits at each index. There can be exponentially many messages, so that takes exponential time. Check first which suffixes can be decoded at all, so that you never run into a dead end.
signals:
  - Thinks about zeros before writing code.
  - Defines the subproblem as a prefix or a suffix and explains the base case.
  - Tests 10, 20, 27, and 30.
