stages:
- approach: The optimizer folds a list literal into a constant, so every render mutates one list inside the compiled template. Fold only immutable
    values, or deep-copy constants on each evaluation. Disabling the template cache hides the symptom, and exempting only empty lists misses dictionaries
    and filter results.
  facts:
  - question: Is the reported template valid?
    answer: The template is valid and has to work as written.
    phrasings:
    - Is this a user error?
    - Should they change their template?
  - question: How often does an import run?
    answer: An import runs once for each render and sees only globals.
    phrasings:
    - What can an import see?
    - When do imports run?
  - question: Do the library's tests have to pass?
    answer: The library's tests have to keep passing. The `selftest` command runs them.
    phrasings:
    - How do I run the tests?
    - Is there a test suite?
  followUps:
  - question: Why isn't disabling the template cache enough?
    answer: A macro that's called twice in one render would still reuse the same list.
  - question: When is constant folding safe?
    answer: It's safe when the expression is deterministic, has no side effects, and produces a deeply immutable value.
