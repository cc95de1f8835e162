# One answer for each deep dive. Its notes come from the system's notes.yaml.
name: Deep dive
deeper:
  - Walk me through one request. What happens to it?
  - What does that make worse, and what breaks next?
criteria:
  - id: effect
    name: The problem
    needed: junior
    asks: Does the candidate explain what the note describes, in any words?
    probe: What exactly goes wrong, and where? If your design already handles this, what would go wrong in one that doesn't?
  - id: fix
    name: A fix that works
    needed: junior
    asks: Does the candidate propose a specific measure that would solve this problem? The note has examples, and
      any other that would work counts, too.
    probe: What's the smallest change that fixes it?
  - id: mechanism
    name: Why it works
    needed: senior
    asks: Does the candidate say what happens to a request once their measure is in place? If `fix` is no, so is
      this.
    probe: Take one request. What should happen to it, step by step?
  - id: cost
    name: Trade-off
    needed: senior
    asks: Does the candidate name a drawback of their own measure, such as money, stale data or more work?
    probe: What does that cost you?
  - id: number
    name: Numbers
    needed: staff
    asks: Does the candidate work out a load, a capacity or a probability from other numbers? Only stating a number
      of machines, or repeating the question's number, doesn't count.
    probe: How much of it do you need?
  - id: check
    name: Operations
    asks: Does the candidate name a specific metric, alert or test that would reveal the problem or prove the fix?
    probe: How would you find out before your users do?
