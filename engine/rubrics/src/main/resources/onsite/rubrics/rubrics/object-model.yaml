# For an object design.
name: Object model
flags: [steering]
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: parts
    name: Responsibilities
    needed: junior
    asks: Does the candidate name at least two types of their design, and say what each is responsible for? Names of
      patterns alone don't count.
    probe: What are your main classes, and what is each one responsible for?
    missed: Name your main types, and give each one job.
  - id: matches
    name: Matches your code
    needed: junior
    asks: Is what the candidate last says about their solution true of their code, in its main idea? Quote their
      words, not the code. If they describe nothing specific, the answer is no.
    probe: Is that what your code does?
    missed: If you change your plan while you work, say so.
  - id: change
    name: Room for change
    needed: senior
    asks: Does the candidate name a specific change to the requirements, and say which part of their design it
      touches?
    probe: Which requirement is most likely to change, and what would you have to touch?
    missed: Pick one likely change, and say where it would go.
  - id: alternative
    name: Alternatives
    asks: Does the candidate name another way to structure it, and say why they didn't choose it?
    probe: How else could you have split it up?
    missed: Name one design that you rejected, and say why.
