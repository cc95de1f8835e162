# For every question that asks for neither a story nor a project. The note lists the question's `touches`.
name: Answer
deeper:
  - Walk me through an example of that.
  - When would that be the wrong choice?
criteria:
  - id: direct
    name: An answer
    needed: junior
    asks: Does the candidate answer the question that was asked, with something specific to it? Names of products and
      patterns, and sentences that would fit any question, don't count.
    probe: What's your answer, in one or two sentences?
  - id: sound
    name: It holds up
    needed: junior
    asks: Would an experienced engineer accept the candidate's main answer? For a technical question, it has to be
      correct, and a proposal has to solve the problem. The note lists what good answers often include, but a different
      answer can be just as good. If `direct` is no, so is this.
    probe: How sure are you? Check it against one concrete case.
  - id: reason
    name: Reasons
    needed: senior
    asks: Does the candidate give a true, specific reason for their answer, or explain how it works?
    probe: Why is that?
  - id: limit
    name: Limits
    asks: Does the candidate name a specific drawback, risk or limit of their answer, or an alternative and when they'd
      choose it?
    probe: Where does that stop working?
  - id: example
    name: An example
    asks: Does the candidate work through a concrete case, with numbers, steps, or something that happened to them?
    probe: Can you give me an example?
