clarifications:
  - question: What should I return if there are no brackets at all?
    answer: Return true, because nothing is left open. That only matters in the follow-up, though. For now, the text has at least one bracket.
    phrasings:
      - Is an empty string valid?
      - Is an empty string balanced?
      - Can the text be empty?
  - question: Do brackets inside quotes count?
    answer: Every bracket counts. The text contains nothing but brackets.
    phrasings:
      - Can a bracket be escaped?
      - Do I have to parse strings?
  - question: How deep can the brackets be nested?
    answer: There's no limit. In the worst case, all characters are opening brackets.
    phrasings:
      - Is there a limit on the depth?
      - Is recursion safe here?
  - question: Do angle brackets count?
    answer: Only the three kinds in the statement occur.
    phrasings:
      - Are there other kinds of brackets?
      - What about less-than signs?
  - question: Do you need the position of the error?
    answer: Just return true or false.
    phrasings:
      - Should I report which bracket is wrong?
      - Is true or false enough?
hints:
  - Look at ([)]. Each kind is opened and closed once. Why is it still wrong?
  - When you reach a closing bracket, which of the open ones does it have to match?
  - It has to match the one that was opened last. After that, it's the turn of the one before. Which data structure gives you the newest element first?
  - Use a stack. Push each opening bracket. For a closing bracket, pop the top and check that they match. The stack has to be empty at the end.
followUps:
  - question: How would you tell the user where the error is?
    answer: Store the position along with each opening bracket. For a mismatch, report both positions. If brackets are left open at the end, report the one on top of the stack.
  - question: What if there's only one kind of bracket?
    answer: A counter is enough. It must never become negative, and it has to be 0 at the end.
  - question: The text is a stream that's larger than memory. Does this still work?
    answer: Yes, because you read each character once and store only the open brackets. Limit the depth, so that nobody can fill your memory with opening brackets.
signals:
  - Handles a closing bracket when nothing is open.
  - Checks for open brackets at the end.
  - Explains why counting isn't enough for several kinds.
