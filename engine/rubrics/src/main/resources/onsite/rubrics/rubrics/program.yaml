# For a program that grows in stages, such as a task with levels or an integration.
name: Program
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: structure
    name: A structure
    needed: junior
    asks: Does the candidate say what their program stores, or which steps it takes, for this particular task?
      Sentences that would fit any program don't count.
    probe: What does your program keep track of, and where?
  - id: matches
    name: Matches your code
    needed: junior
    asks: Is what the candidate last says about their solution true of their code, in its main idea? Quote their
      words, not the code. If they describe nothing specific, the answer is no.
    probe: Is that what your code does?
  - id: edges
    name: Edge cases
    needed: senior
    asks: Does the candidate name a specific edge case or failure of this task, and say what their program does about
      it?
    probe: Which case is easiest to get wrong here, and how do you handle it?
  - id: change
    name: What you would change
    asks: Does the candidate name a real limit or tradeoff of their own program, and what they would do about it?
    probe: What would you change before this goes to production?
