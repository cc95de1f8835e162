stages:
- approach: A segment captures a value and then fails, and `descend` tries the next route without rewinding. Later parameters shift by position.
    Restore the captures on every failure, in the caller or the matcher. Dropping exactly one value only fixes the example.
  facts:
  - question: Can page names contain hyphens?
    answer: A plain parameter matches any one nonempty segment, including one with hyphens.
    phrasings:
    - Is `gift-cards` a valid page?
    - What does `{page}` match?
  - question: Can a parameter be empty?
    answer: Only a parameter that matches the rest of the path can be empty.
    phrasings:
    - Can the rest of a path be empty?
    - What about empty values?
  - question: Are parameters decoded?
    answer: A handler gets the decoded text of its parameters.
    phrasings:
    - Do handlers get raw text?
    - What about percent-encoding?
  followUps:
  - question: How did text get into an integer parameter?
    answer: The check passed on the right segment, but a leftover capture shifted the values, so `id` got its neighbor's text.
  - question: Which assertion would have caught this?
    answer: I'd assert that the number of captures equals the number of parameter names.
