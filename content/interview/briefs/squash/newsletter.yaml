stages:
- approach: A shallow copy of the defaults shares nested settings, so one shop's values leak to later shops. `personalize` repeats the mistake
    for readers. Copy deeply in both places. Copying two levels still shares the links and the legal notice.
  facts:
  - question: Which setting wins?
    answer: A shop uses its own settings, then its parent's, then the defaults, as they are when it sends.
    phrasings:
    - Do branches inherit settings?
    - What's the precedence?
  - question: How are links ordered?
    answer: The standard link comes first, then the parent's links, then the shop's own.
    phrasings:
    - Which link is first?
    - Where do the parent's links go?
  - question: In what order do emails go out?
    answer: Readers get their emails in the order they subscribed.
    phrasings:
    - Are readers sorted?
    - Who gets the first email?
  followUps:
  - question: Why couldn't support reproduce it?
    answer: They sent one shop alone. Another shop has to change the shared defaults earlier in the same run.
  - question: Which regression test would you add?
    answer: I'd check that each email is identical whether it's sent alone or after other shops and readers.
