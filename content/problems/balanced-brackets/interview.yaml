clarifications:
  - question: What should I return for zero pairs?
    answer: Return a list with one element, the empty string.
    phrasings:
      - Can the number of pairs be zero?
      - Is an empty result possible?
  - question: Does every string have to reach the maximum depth?
    answer: The depth is only an upper limit. Strings with less nesting count too.
    phrasings:
      - Is it exactly that depth or at most?
      - Are flatter strings valid?
  - question: Can the depth be larger than the number of pairs?
    answer: There are at most 8 pairs, or 10 in the follow-up. The depth is at most 10. If it exceeds the number of pairs, it doesn't restrict anything.
    phrasings:
      - How large can the two numbers get?
      - Is depth always at most pairs?
  - question: Is there only one kind of bracket?
    answer: Only round parentheses occur.
    phrasings:
      - Do I need square or curly brackets?
      - Are there several bracket types?
hints:
  - Write down all results for 3 pairs. Can you build them from left to right without ever erasing a character?
  - Suppose you've written part of a string. What do you need to know to decide whether the next character can be an opening or a closing parenthesis?
  - Keep two numbers, the pairs you haven't opened yet and the pairs that are open now. When is each character allowed? Can you get stuck?
  - Use backtracking. Append an allowed character, recurse, and remove the character again before you try the other one.
followUps:
  - question: How many strings are there, and can you count them without listing them?
    answer: Without a depth limit, k pairs give the k-th Catalan number, C(2k, k) / (k + 1). With a limit, use dynamic programming over the pairs left and the pairs open, which takes O(k · depth) time.
  - question: How would you generate one of these strings uniformly at random?
    answer: Compute the table of counts first. At each position, open with a probability proportional to the number of completions that start with an opening parenthesis.
  - question: What changes with three kinds of brackets?
    answer: An opening bracket now has three choices. A closing one has no choice, because it must match the innermost open bracket, so keep the open brackets on a stack. Each string of k pairs turns into 3ᵏ strings.
signals:
  - Explains why the two rules never lead to a dead end.
  - Knows that the number of results is exponential, so no algorithm can be polynomial.
  - Handles zero pairs without a special case.
