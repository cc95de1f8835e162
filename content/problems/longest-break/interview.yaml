clarifications:
  - question: Does the time before the first meeting count?
    answer: Only the time between meetings counts.
    phrasings: ["Does the day start at 0?", "What about the time after the last meeting?"]
  - question: Can one meeting be inside another?
    answer: Meetings can overlap in any way, and they can even be identical.
    phrasings: ["Can meetings overlap?", "Are there duplicates?"]
  - question: How long is the break between a meeting that ends at 4 and one that starts at 5?
    answer: A break's length is the next start minus the end before it, so that one has length 1.
    phrasings: ["Is the end inclusive?", "What if two meetings touch?"]
  - question: Are the meetings sorted?
    answer: Meetings come in any order, and you can reorder them.
    phrasings: ["Can I modify the input?", "Are they in order of start time?"]
hints:
  - Draw [1,8], [2,4] and [10,12] on a timeline. Where's the break?
  - Every break ends when a meeting starts. In what order would you like to see the meetings?
  - When a meeting starts, is the end of the one before it enough to tell how long everyone has been free?
  - Sort the intervals by start, and track the latest end so far. Each start minus that end is a candidate.
followUps:
  - question: How would you return the total free time?
    answer: Add up the positive gaps instead of keeping the largest.
  - question: What if the working day has a fixed start and end?
    answer: Begin with the day's start as the latest end, and check one more gap after the loop, up to the day's end.
signals:
  - Sorts by start, and explains why that order reveals every break.
  - Tracks the latest end instead of the previous one.
  - Tests a meeting that's inside another.
