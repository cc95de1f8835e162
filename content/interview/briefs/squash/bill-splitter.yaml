stages:
- approach: '`Shares` and `furthest` both break ties by Go''s random map iteration order. Both need the order in which people moved in. Sorting
    alphabetically is repeatable but wrong, and fixing only the shares leaves settling random.'
  facts:
  - question: Who shares an expense without names?
    answer: An expense without names is split among everyone who lives there at that time.
    phrasings:
    - Is everyone included?
    - Do later roommates pay?
  - question: Does `settle` change balances?
    answer: '`settle` only suggests payments and changes nothing.'
    phrasings:
    - Is settling read-only?
    - Does settling record payments?
  - question: What's the default weight?
    answer: A person's weight is 1 by default.
    phrasings:
    - Are weights optional?
    - What if a weight is missing?
  followUps:
  - question: Why didn't the stable sort help?
    answer: It preserves the input order of ties, and that order was already random.
  - question: How do you test a random bug like this?
    answer: I'd repeat a tie many times and assert the exact result, with people who didn't move in alphabetically.
