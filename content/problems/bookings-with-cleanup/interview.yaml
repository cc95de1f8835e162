clarifications:
  - question: Can a booking start the moment the cleanup ends?
    answer: A booking can start at exactly end + cleanup.
    phrasings: ["Do touching intervals overlap?", "What if the gap equals the cleanup time?"]
  - question: Does the room need cleaning before the first booking?
    answer: The room is ready from time 0, so the first booking can start at any time.
    phrasings: ["Is the room clean at the start?", "Can a booking start at 0?"]
  - question: Are the requests sorted?
    answer: Requests come in any order, and you can reorder them.
    phrasings: ["Can I modify the input?", "Are they in order of start time?"]
  - question: Does a longer booking count for more?
    answer: Every booking counts as one, however long it is.
    phrasings: ["Am I maximizing the booked time?", "Can I accept part of a request?"]
hints:
  - With no cleanup, which of [0,9], [1,3] and [5,8] would you accept?
  - After you accept a booking, what's the one thing about it that matters for the rest of the day?
  - Which first booking leaves the most time for the others?
  - Sort the intervals by end, and greedily accept each one that starts once the room is ready. The room is then ready again at end + cleanup.
followUps:
  - question: What if each request has its own cleanup time?
    answer: Add each cleanup time to its request's end before you sort.
  - question: What if each booking pays a different fee?
    answer: The greedy rule no longer works. Use dynamic programming to compare accepting each request with skipping it.
signals:
  - Finds a counterexample to sorting by start.
  - Explains why the earliest end is a safe choice.
  - Tests a gap of exactly the cleanup time.
