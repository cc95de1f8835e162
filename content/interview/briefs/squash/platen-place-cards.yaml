stages:
- approach: The analysis computes `has_locals` from names set on every path, rather than on some path. A body with only conditional assignments
    gets no scope and leaks them. Use the assigned names, or always open a scope. Forcing a scope only for includes leaves other tags broken.
  facts:
  - question: What should the two adults get?
    answer: Mia and Raj should get salmon, and Ben should get the children's menu.
    phrasings:
    - What's the expected output?
    - What should table 4 eat?
  - question: Is the reported template valid?
    answer: The template is valid and has to work as written.
    phrasings:
    - Is this a user error?
    - Should they change their template?
  - question: Do the library's tests have to pass?
    answer: The library's tests have to keep passing. The `selftest` command runs them.
    phrasings:
    - How do I run the tests?
    - Is there a test suite?
  followUps:
  - question: Why did deleting the font line matter?
    answer: It was the card's only unconditional assignment, so it was the only reason the card got a scope.
  - question: Why not change what `defined` contains?
    answer: The `variables` command needs the names set on every path. Changing that set would hide inputs the template may read.
