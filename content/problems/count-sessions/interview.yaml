clarifications:
  - question: Does a pause of exactly the timeout end a session?
    answer: Only a pause that's longer than the timeout ends a session.
    phrasings: ["What if the gap equals the timeout?", "Is the timeout inclusive?"]
  - question: Can two clicks have the same time?
    answer: Times can repeat, and such clicks are in the same session.
    phrasings: ["Are there duplicates?", "Are the times distinct?"]
  - question: Can I modify the array?
    answer: You can change the array.
    phrasings: ["Can I reorder the input?", "Is the input read-only?"]
hints:
  - How many sessions do you see in [30,1,32,2] with a timeout of 5? What did you do first?
  - To decide whether a click starts a session, which other click do you need?
  - In what order would that other click be right next to it?
  - Sort the times. Start with one session, and add one for each gap between neighbors that exceeds the timeout.
followUps:
  - question: What if the log has clicks from many users?
    answer: Group the times by user in a hash map, and then count each user's sessions separately.
  - question: What if the clicks arrive as a stream, in order of time?
    answer: Keep only the previous time and the count. Each click then takes O(1) time.
signals:
  - Notices that the input isn't in order.
  - Measures each pause from the previous click.
  - Tests a single click and a pause of exactly the timeout.
