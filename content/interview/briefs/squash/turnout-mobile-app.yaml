stages:
- approach: The parser caches one slice per header value, and `where` filters it in place. The CSV route overwrites the JSON preference for everyone
    sending that header. Filter into a new slice, or have the parser always return copies. Copying only for media types leaves languages and encodings
    broken.
  facts:
  - question: When is 406 correct?
    answer: The response is 406 when the client accepts none of the route's types.
    phrasings:
    - What does 406 mean?
    - What if no type fits?
  - question: What if two types tie?
    answer: The highest quality wins, and ties go to the earlier offer.
    phrasings:
    - Which offer wins?
    - What about equal quality?
  - question: Do the library's tests have to pass?
    answer: The library's tests have to keep passing. The `selftest` command runs them.
    phrasings:
    - How do I run the tests?
    - Is there a test suite?
  followUps:
  - question: Why couldn't they reproduce it with curl?
    answer: It sends a different Accept header, so it used a different cache entry.
  - question: Would a lock have fixed it?
    answer: A lock could remove the data race, but sequential requests would still corrupt the shared slice.
