stages:
- approach: '`Fields` and `Snippets` pass user text as a regex replacement, where dollar signs and backslashes are special. Quote the replacement
    in both places. Escaping only dollar signs still loses backslashes, and fixing only fields leaves snippets broken.'
  facts:
  - question: Can snippets nest?
    answer: Snippets can contain fields, but not other snippets.
    phrasings:
    - Can a snippet contain fields?
    - What can a snippet contain?
  - question: Whose value wins?
    answer: A field uses the customer's value, or else the office's.
    phrasings:
    - Customer or office first?
    - When is the office's value used?
  - question: In what order are letters printed?
    answer: Customers are printed in the order they were first entered.
    phrasings:
    - Are customers sorted?
    - Whose letter is first?
  followUps:
  - question: Why did Ms. Lee get no letter?
    answer: Her $4 referred to a group that doesn't exist. That threw an exception, which the catch-all reported as a skip.
  - question: What would you change about the error handling?
    answer: I'd catch only missing values and snippets, and report unexpected exceptions with their cause.
