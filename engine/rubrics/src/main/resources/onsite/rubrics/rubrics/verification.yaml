# For judging code that somebody else wrote, in a code review or an assisted round.
name: Verification
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: finding
    name: A specific finding
    needed: junior
    asks: Does the candidate say what a specific piece of the code does, and why that's right or wrong? Remarks about
      style, and sentences that would fit any code, don't count.
    probe: Pick one piece of code that you accepted or rejected. What does it do, and why did you decide that way?
  - id: check
    name: A check
    needed: senior
    asks: Does the candidate name a specific input, test or trace with which they checked the code? Saying that it
      looked right doesn't count.
    probe: How did you check that?
  - id: risk
    name: What remains
    asks: Does the candidate name something specific that they haven't verified, or would still want to test?
    probe: What are you least sure about?
