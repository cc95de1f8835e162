name: Phone book
language: python
difficulty: hard
minutes: 40
hints:
  - Copy both searches from the report into a test. They look the same. Print them with `ascii()`.
  - Unicode has two ways to write é. Which functions compare text, and which one splits it into words?
  - "`unicodedata.normalize` gives both spellings one form. Choose the form in which é stays one letter, and normalize before anything else looks at the text."
