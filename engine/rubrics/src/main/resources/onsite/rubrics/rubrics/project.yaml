name: Project
deeper:
  - How does that part work, one level down?
  - When did it fail, and what did you see?
criteria:
  - id: system
    name: Purpose
    needed: junior
    asks: Does the candidate say what the system did for its users, in an answer that's about what the
      interviewer first asked? A loose fit is fine. Its architecture and its technologies don't count.
    probe: Who used it, and for what?
  - id: own
    name: Your part
    needed: junior
    asks: Does the candidate name a specific part that they personally designed, built or repaired? What "we" did
      and a role in the whole ("I led", "I drove") don't count.
    probe: Which part wouldn't exist without you?
  - id: mechanism
    name: How it works
    needed: junior
    asks: Does the candidate explain how one part works, in at least two connected steps that could really work?
      Names of products and patterns don't count.
    probe: Walk me through one request in that part. What happens?
  - id: scale
    name: Numbers
    needed: senior
    asks: Does the candidate give a number for the system's load, amount of data, speed or cost?
    probe: How much traffic did it get?
  - id: alternative
    name: Alternatives
    needed: senior
    asks: Does the candidate name a technical option that wasn't taken, and give a reason that's specific to this
      system?
    probe: What was the obvious alternative, and why didn't you take it?
  - id: outcome
    name: Outcome
    asks: Does the candidate say what changed because of the work, in a way that somebody else could check, such
      as a measurement before and after? General praise doesn't count.
    probe: What did you measure before and after?
  - id: weakness
    name: Hindsight
    asks: Does the candidate name a specific mistake or drawback in the solution that they or their team built?
      The problem that it was built to solve doesn't count.
    probe: Which part wouldn't you build again?
  - include: scope
  - id: size
    name: Size
    needed: senior
    scope: true
    asks: Was the candidate answerable for something larger than one engineer's assignment? It counts if they set the
      design or direction that several other engineers then built to, got another team or their leadership to give up a
      plan or priority of their own, or decided what to do about an unsolved problem on which a whole product depended.
      A feature, service, migration, saving or tool that they built well doesn't count by itself, even if it was their
      idea, took long, or has large numbers. Neither does working on a large system that others designed, getting
      approval or help for their own work, or others choosing to use or copy it. Judge the facts, not words such as
      "led" or "architected".
    probe: Who built on your design or changed their plans for it, and who decided what the problem was?
  - id: org
    name: Scope beyond your team
    needed: staff
    scope: true
    asks: Did at least two teams besides the candidate's own change their systems or plans because of a decision
      that the candidate personally made or argued for?
    probe: Which other teams had to change, and how did you get them to?
