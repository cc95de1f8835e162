stages:
- approach: Make account ID and currency unique together, and reference them with two composite foreign keys that share the transfer's currency.
    Add required columns, checks, and a unique sender and key. Plain foreign keys miss currency mismatches, and cascading updates rewrite history.
  facts:
  - question: Are request keys globally unique?
    answer: A sender can use each key only once, but different senders can use the same key.
    phrasings:
    - Can senders share a key?
    - Can a key be reused?
  - question: Can I use triggers?
    answer: Triggers aren't allowed here.
    phrasings:
    - Are triggers allowed?
    - Could a trigger check this?
  - question: Can I add columns?
    answer: You choose the new table's column types, and you may add columns that have a default.
    phrasings:
    - Are the column types up to me?
    - Are extra columns allowed?
  followUps:
  - question: What should a retry get back?
    answer: The stored result of the first attempt, or an error if the details differ.
  - question: Why does a NULL currency matter?
    answer: By default, PostgreSQL skips a foreign key if any of its columns is NULL.
