stages:
- approach: Keep a map of filled cells, keyed by name or coordinates, and read missing cells as zero. A common mistake is treating a stored zero
    as an empty cell when clearing it.
- approach: Parse names into a column and a numeric row, then scan the rectangle or the filled cells. Common mistakes are comparing rows as text
    and letting empty cells beat negative values.
- approach: Parse formulas into signed terms. Evaluate with memoized recursion or a topological sort, and reject cycles before changing anything.
    Common mistakes are exponential recomputation, calling any cell reached twice a cycle, and capping intermediate sums.
- approach: Move cells and rewrite the references in every formula, shifting each range corner separately. Keep a stack of sheets for undo. Common
    mistakes are plain text replacement, skipping formulas above the new row, and recording refused changes.
  followUps:
  - question: How would you recalculate a huge sheet?
    answer: I'd track each cell's dependents, and recompute only the affected cells in topological order.
  - question: How would you add redo?
    answer: Undo pushes the current sheet onto a second stack, and redo pops it. Any new change clears that stack.
