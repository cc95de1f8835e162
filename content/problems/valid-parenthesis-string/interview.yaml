clarifications:
  - question: Do all stars have to be replaced with the same character?
    answer: You can decide for each star separately.
    phrasings:
      - Can one star be an opening and another a closing parenthesis?
      - Is every star the same?
  - question: Is an empty string balanced?
    answer: An empty string is balanced. So a string that consists only of stars is always valid.
    phrasings:
      - What if nothing is left after removing the stars?
      - Is a single star valid?
  - question: How many stars can there be?
    answer: Any number. The whole string can consist of stars.
    phrasings:
      - Are stars rare?
      - Is it feasible to try every replacement?
  - question: How deep can the parentheses be nested?
    answer: A valid string has at most 50 levels, since it has up to 100 characters. In the follow-up, it can be ten times as long.
    phrasings:
      - Is there a maximum depth?
      - Could recursion overflow the stack?
hints:
  - Without stars, a single counter is enough. Add 1 for each opening parenthesis and subtract 1 for each closing one. What must be true along the way and at the end?
  - After `(*`, there could be 0, 1, or 2 open parentheses. What are the possible numbers after `(**`?
  - The possible numbers always form a range without gaps. So you only have to remember the lowest and the highest one. How does each character change them?
  - Use a greedy scan with two counters, `lowest` and `highest`. A star lowers one and raises the other. If `highest` drops below 0, return false. If `lowest` does, set it back to 0. In the end, `lowest` must be 0.
followUps:
  - question: How would you return one of the balanced strings?
    answer: Use two stacks of indices, one for opening parentheses and one for stars. A closing parenthesis takes an opening one if there is one, and otherwise a star, which becomes `(`. At the end, match each opening parenthesis that's left with a star after it, which becomes `)`. Remove the other stars.
  - question: What if there are square brackets too?
    answer: Then the counters aren't enough, because the kinds have to match. Use dynamic programming over substrings, which takes O(n³) time. For each substring, try every partner of its first character.
signals:
  - Solves the version without stars first.
  - Explains why the possible numbers of open parentheses form a range.
  - Knows why `lowest` must not drop below 0.
