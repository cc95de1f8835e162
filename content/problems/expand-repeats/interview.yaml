clarifications:
  - question: How long can the result get?
    answer: The result has 1 to 200,000 letters. The text has up to 30 characters, or 200,000 in the follow-up.
    phrasings:
      - How long can the text be?
      - Can it be empty?
  - question: How deep can repeats be nested?
    answer: There's no limit besides the length of the text. In the follow-up, expect tens of thousands of levels.
    phrasings:
      - Is there a limit on the nesting?
      - Is recursion safe here?
  - question: Can the text be malformed?
    answer: The text is always valid. Every number is followed by a pair of brackets, and every pair has a number.
    phrasings:
      - Do I have to handle missing brackets?
      - Should I validate the input?
  - question: Can the brackets be empty?
    answer: There's at least one letter inside every pair of brackets.
    phrasings:
      - Is 3[] possible?
      - Can a repeat contain nothing?
  - question: Can the text contain digits that aren't repeat counts?
    answer: Digits are always part of a repeat count, so the result contains only letters.
    phrasings:
      - Could a digit be part of the result?
      - Are there escaped characters?
hints:
  - Expand `2[a3[b]]` by hand. Which repeat do you finish first?
  - You finish the inner one first. When you reach a closing bracket, what do you need to know about the repeat it ends?
  - You need its count and where its content starts. Repeats close in the opposite order in which they open. Which data structure fits?
  - Use a stack. Write all letters to a single output. At an opening bracket, push the count and the current length of the output. At a closing bracket, pop them and append the content another `count - 1` times.
followUps:
  - question: How do you find a single letter of the result if the result is too long for memory?
    answer: First compute the expanded length of each part, without writing any letters. Then go down from the outside. Skip the parts before the index you want, and inside a repeat, take the index modulo the length of its content. That takes time linear in the text.
  - question: The text comes from an untrusted client. What do you limit?
    answer: Limit the length of the result, and compute it before you write anything. About twenty characters are enough to describe a result larger than any memory. If your parser is recursive, limit the depth too.
  - question: How do you compress a string into the shortest text?
    answer: Use dynamic programming over all substrings. The shortest form of a substring is either a concatenation of two shorter ones or, if the substring is periodic, its repeated period. That takes O(n³) time.
signals:
  - Says what has to be on the stack.
  - Handles counts with several digits, and resets the count after an opening bracket.
  - Asks how deep the nesting can be before using recursion.
  - Includes the length of the result in the complexity.
