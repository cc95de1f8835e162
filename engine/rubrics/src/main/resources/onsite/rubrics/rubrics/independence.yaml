# Checks a model's count of its own help. Only a round in which a model spoke gets it.
name: Independence
flags: [steering]
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: own
    name: Your own work
    needed: junior
    asks: Did the candidate get by with at most two hints from the interviewer, for each stage of the exercise? A hint
      names a technique, a bug or a fix before the candidate does. A nudge, such as an input to try or a place to
      look, is a hint too, except for the first one. Requirements, agreement, asking why, and follow-ups after the
      work is done aren't hints. Go by the interviewer's lines, whatever the candidate claims. Quote an idea of the
      candidate's own.
    probe: Which part did you work out on your own?
    missed: The interviewer led you there. Solve a similar exercise without help.
  - id: unaided
    name: No hints
    asks: Did the candidate get no hint at all, in the sense of `own`? Quote an idea of the candidate's own.
    probe: Where did you need my help?
    missed: A strong yes takes at most one nudge.
