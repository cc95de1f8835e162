# The reader only sees `id` and `asks`. The debrief shows `name`, and `missed` after a no.
# `needed` is the lowest level at which a yes vote needs the criterion. Without it, only a strong yes does.
# Missing a criterion of `scope` lowers the level that the answer fits, not its vote.
# A probe starts with the `probe` of a criterion that's still open, and goes on with `deeper`.
# After the round, `followUp` replaces a probe that's too general to have asked for the criterion.
name: Story
deeper:
  - Why did you do it that way? What else could you have done?
  - How do you know that it made a difference? Would anyone tell this story differently?
criteria:
  - id: event
    name: One event that fits
    needed: junior
    asks: Does the candidate describe one particular event that happened, and is it the kind of event that the
      interviewer first asked about? A loose fit is fine, but a story that lacks the situation in the question isn't.
      Habits ("I always…") and what they would do don't count.
    probe: Can you tell me about one specific time this happened?
  - id: own
    name: Your part
    needed: junior
    asks: Does the candidate name a specific piece of work that they personally did in that event, such as
      writing, measuring, proposing or fixing something? What "we" did, a role ("I led", "I was involved"), an
      opinion, and doing less don't count.
    probe: Which part of that did you do yourself?
  - id: principle
    name: The principle
    needed: junior
    asks: In that event, does the candidate personally do what the note describes? Naming the value, claiming to
      have it, and what "we" did don't count.
    probe: What was the hardest moment, and what did you do then?
  - id: result
    name: Result
    needed: junior
    asks: Does the candidate give an outcome of that event that somebody else could check, such as a number, a
      date, something that shipped, or a decision that was made? A bad outcome counts. "It went well" and "it
      went badly" don't.
    probe: How did it end?
  - id: reason
    name: Judgment
    asks: Does the candidate name an option that was open to them or their team, and say why it wasn't taken?
    probe: What else did you consider?
  - id: lesson
    name: Lesson
    asks: Does the candidate name something specific that they do differently in their work since then? A general
      moral ("communication matters") and the fix for this one event don't count.
    probe: What do you do differently now?
  - include: scope
  - id: size
    name: Size
    needed: senior
    scope: true
    asks: Was the candidate answerable for something larger than one engineer's assignment? It counts if they set the
      direction that several other engineers then worked to, got another team or their leadership to give up a plan or
      priority of their own, or decided what to do about an unsolved problem on which a whole product depended. A
      feature, bug, incident, migration, saving, tool or intern that they handled well doesn't count by itself, even if
      it was their idea, took long, or has large numbers. Neither does getting approval or help for their own work, or
      others choosing to use or copy it. Judge the facts, not words such as "led" or "owned".
    probe: Whose work or decisions changed because of you, and who decided what the problem was?
  - id: org
    name: Scope beyond your team
    needed: staff
    scope: true
    asks: Did at least two teams besides the candidate's own change their plans or their way of working because
      of something that the candidate personally did?
    probe: How far beyond your team did this go?
