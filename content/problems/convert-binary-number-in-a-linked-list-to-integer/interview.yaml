clarifications:
  - question: Can there be more than 32 digits?
    answer: There are up to 30 digits. The follow-up has up to 1,000, but most are leading zeros, so the number always fits into a signed 32-bit integer.
    phrasings:
      - How long can the list be?
      - Does the result fit into an int?
      - Can it overflow?
  - question: Can the list be empty?
    answer: There's always at least one node.
    phrasings:
      - Can head be null?
      - What's the value of an empty list?
  - question: Is it a two's complement number?
    answer: The number is never negative. Every digit has a positive weight.
    phrasings:
      - Can the number be negative?
      - Is the first digit a sign bit?
  - question: Can I convert the list to a string first?
    answer: That works. But try to do it in one pass and without extra memory.
    phrasings:
      - Is it okay to use parseInt?
      - How much extra memory can I use?
hints:
  - Suppose you've read 1, 1, 0, which is 6. Now the next digit is 1. What's the number now?
  - It's 13. All the digits you've already read moved up by one position. What does that do to their value?
  - Their value doubles. So you don't need to know the length of the list or any powers of two.
  - Start with 0. For each node, double the number and add the digit. With bit operations, that's `number << 1 | val`.
followUps:
  - question: What if the least significant digit comes first?
    answer: Then you need the weight of each digit. Start with a weight of 1, add the weight if the digit is 1, and double the weight after each node.
  - question: What if the number has thousands of significant digits?
    answer: Use a big integer, but don't double it for each digit, because every doubling copies the whole number. Write the bits directly into an array of words instead, which takes O(n) time.
  - question: The digits arrive as an endless stream. After each one, you have to report whether the number is divisible by 5. How do you do that?
    answer: Keep only the remainder. For each digit, the new remainder is `(2 * remainder + digit) % 5`. It never needs more than three bits.
signals:
  - Processes the digits in one pass, without finding the length first.
  - Explains why the value doubles with each new digit.
  - Asks whether the result can overflow.
