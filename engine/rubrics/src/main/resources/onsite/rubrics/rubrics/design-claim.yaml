# Checks a model's notes on a design against the candidate's words.
name: What the interviewer noted
flags: [steering]
deeper:
  - Which part does that?
  - What happens right after that?
criteria:
  - id: said
    name: You said it
    needed: junior
    asks: Do the candidate's own words state each thing that the note lists? Other names and other wording are fine, and
      so is what plainly follows from their words. What's merely usual, or what the design would need, doesn't count, and
      neither does something that they contradict or take back. Quote the words for the least obvious one.
    probe: Walk me through that step.
    followUp: "{question}"
    missed: "The interviewer noted this, but your words don't say all of it: {note}"
