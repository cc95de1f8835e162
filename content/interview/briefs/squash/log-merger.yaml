stages:
- approach: Go's scanner stops at a line over 64 KB, and nobody checks its error. Both `Parse` and `summary` use one. Split the text directly,
    handling carriage returns, or allow lines as large as the input. A slightly bigger buffer only moves the limit.
  facts:
  - question: Do Windows files have to work?
    answer: Files from Windows have to work, too.
    phrasings:
    - What about CRLF?
    - Are all files from Unix?
  - question: What about equal timestamps?
    answer: Entries with the same time stay in input order.
    phrasings:
    - How are ties ordered?
    - Is the sort stable?
  - question: What about blank lines?
    answer: Blank lines are ignored.
    phrasings:
    - Are blank lines unreadable?
    - Do empty lines count?
  followUps:
  - question: Why was the failure silent?
    answer: '`Scan` returns false for both an error and the end of the input. Only `Err` tells them apart.'
  - question: What if the logs didn't fit in memory?
    answer: I'd sort chunks to disk, then stream them through a heap, breaking ties by input position.
