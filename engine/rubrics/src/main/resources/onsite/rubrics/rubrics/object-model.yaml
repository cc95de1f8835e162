# For an object design.
name: Object model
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
  - id: matches
    name: Matches your code
    needed: junior
    asks: Is what the candidate last says about their solution true of their code, in its main idea? Quote their
      words, not the code. If they describe nothing specific, the answer is no.
    probe: Is that what your code does?
  - id: change
    name: Room for change
    needed: senior
    asks: Does the candidate name a specific change to the requirements, and say which part of their design it
      touches?
    probe: Which requirement is most likely to change, and what would you have to touch?
  - id: alternative
    name: Alternatives
    asks: Does the candidate name another way to structure it, and say why they didn't choose it?
    probe: How else could you have split it up?
  # These are about the design itself. A yes has to quote the code, so a follow-up answer can only point to it.
