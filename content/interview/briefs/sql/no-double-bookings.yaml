stages:
- approach: Use required columns, a unique code, foreign keys and checks. Add an exclusion constraint on room and half-open date range, for confirmed
    bookings only. Common mistakes are expecting uniqueness to catch overlaps and allowing zero-night stays.
  facts:
  - question: Can a guest arrive the day another leaves?
    answer: A guest can arrive on the day another one leaves.
    phrasings:
    - Are back-to-back stays allowed?
    - Is the checkout day free?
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
  - question: Why not check in the application?
    answer: Two requests can both find the room free, and both book it.
  - question: What would you do without exclusion constraints?
    answer: Store one row per room and booked night, with a unique key on both.
