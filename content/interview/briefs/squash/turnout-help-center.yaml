stages:
- approach: '`members` reads only a header''s first line. CORS put Origin on the first Vary line, so the cache ignored the language. Read every
    line in `members`. Reordering middleware or fixing only Vary leaves other list headers broken.'
  facts:
  - question: What if no language fits?
    answer: If no language fits, the route's first language wins.
    phrasings:
    - Is there a default language?
    - What about unsupported languages?
  - question: Are header names case-sensitive?
    answer: Header names ignore case.
    phrasings:
    - Does header case matter?
    - Can header names be lowercase?
  - question: Do the library's tests have to pass?
    answer: The library's tests have to keep passing. The `selftest` command runs them.
    phrasings:
    - How do I run the tests?
    - Is there a test suite?
  followUps:
  - question: Could this bug affect security?
    answer: The cache missed `private` on a second Cache-Control line, so it could serve one user's page to another.
  - question: Why did the headers look right?
    answer: The output joins repeated lines, which hid how they were stored.
