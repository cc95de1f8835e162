stages:
- approach: With a lazy filter, `select` returns an iterator. The report's first pass exhausts it, so the second finds nothing. Build a list once
    in `select`, or at the start of every report. Fixing only the month filter or one report leaves other combinations broken.
  facts:
  - question: What about duplicate IDs?
    answer: A payment whose ID is already known is skipped.
    phrasings:
    - Can a payment be imported twice?
    - Do repeats count?
  - question: In what order do filters apply?
    answer: Filters apply from left to right.
    phrasings:
    - Does filter order matter?
    - Which filter goes first?
  - question: Do rules affect earlier imports?
    answer: Rules also apply to earlier imports.
    phrasings:
    - Are rules retroactive?
    - What if I add a rule later?
  followUps:
  - question: How could types have helped?
    answer: A report that loops twice should require a `Sequence`. A type checker would then reject a generator.
  - question: What if the payments didn't fit in memory?
    answer: I'd aggregate in one pass where possible, and otherwise open a fresh iterator for each pass.
