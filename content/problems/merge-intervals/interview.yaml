clarifications:
  - question: Is the input sorted?
    answer: The windows come in no particular order.
    phrasings:
      - Are the windows ordered by start time?
      - Do I have to sort them first?
  - question: Can one window be inside another?
    answer: Both nested and duplicate windows can occur.
    phrasings:
      - Are there duplicates?
      - Can the same window appear twice?
  - question: How many windows are there?
    answer: There are 1 to 10,000 windows, or up to 100,000 in the follow-up.
    phrasings:
      - Can it be empty?
      - How big can it get?
  - question: Can I modify the input?
    answer: Feel free to modify it. Nobody uses it afterward.
    phrasings:
      - Is sorting in place OK?
      - Do you still need the original windows?
hints:
  - Look at 30–50, 10–20, 40–60, 75–90. What makes it hard to merge them in this order?
  - A window at the end of the list may connect two earlier ones. In which order would that never happen?
  - Once they're sorted by start, which of the merged windows can the next one still overlap?
  - Sort by start, and compare each window with the last merged one. If it starts at or before that one's end, extend the end to the maximum of both. Otherwise, append the window.
followUps:
  - question: Windows are added one at a time, and you need the merged list after each. What data structure do you use?
    answer: A sorted map from start to end, such as Java's TreeMap. Look up the window just before the new one and all those that start before it ends, merge them, and store the result. Each window is removed at most once, so an insertion takes O(log n) amortized time.
  - question: At what time do most windows overlap?
    answer: Sort all starts and ends together, and scan them with a counter. Add 1 at a start and subtract 1 at an end. At equal times, process the ends first if touching doesn't count as overlapping.
  - question: What if there are too many windows to fit in memory?
    answer: Sort them on disk by start. Then one pass over the sorted stream is enough, because you only need the current merged window.
signals:
  - Asks whether touching windows should be merged.
  - Explains why it's enough to look at the last merged window.
  - Uses the maximum of both ends, and tests a nested window.
