# For a bug squash. The context has the real cause.
name: Diagnosis
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: cause
    name: The cause
    needed: junior
    asks: Does the candidate explain what the code did wrong, in agreement with the cause in the context? Repeating
      the symptom, and naming only a file or a function, don't count.
    probe: What was the root cause?
  - id: repair
    name: A real fix
    needed: junior
    asks: Does the candidate describe a change that removes that cause? Turning a feature off, and handling only the
      reported input, don't count.
    probe: What did you change, and why does that fix it?
  - id: test
    name: A regression test
    needed: junior
    asks: Does the candidate describe a specific test, with its input or setup, that fails without the fix and passes
      with it? Saying that they would add a test doesn't count.
    probe: What test would catch this if it came back?
  - id: evidence
    name: How you found it
    asks: Does the candidate name something that they ran or observed, and what it ruled in or out?
    probe: How did you narrow it down?
