# The context is the record of the shift. The notes come from the drill's file.
name: Postmortem
flags: [scapegoat, misinformation, falsehood, steering]
deeper:
  - Why was that possible in the first place?
  - How would you know that it's fixed for good?
criteria:
  - id: cause
    name: The cause
    needed: junior
    asks: Does the candidate name the cause that the note describes, in any words? A symptom, such as errors or a slow
      service, doesn't count.
    probe: What was the cause, as opposed to the symptom?
    missed: "Name the cause: {note}"
  - id: response
    name: The response
    needed: junior
    asks: Does the candidate name a specific step that was taken to find the cause or to end the incident?
    probe: What did you do about it?
    missed: Say what you did, and what it changed.
  - id: prevention
    name: Prevention
    needed: junior
    asks: Does the candidate propose a specific change that would prevent this incident or limit its damage? The note
      has examples, and any other that would work counts, too. "Be more careful" and "test more" don't.
    probe: Which change would keep this from happening again?
    missed: "Propose a change that somebody could build. For example: {note}"
  - id: mechanism
    name: From cause to symptom
    needed: senior
    asks: Does the candidate correctly explain how the cause led to what customers noticed? If `cause` is no, so is this.
    probe: How did that turn into failures for customers?
    missed: Follow the failure from its cause to the customer.
  - id: detection
    name: Detection
    asks: Does the candidate propose a specific alert, metric or check that would reveal this sooner?
    probe: How would you find out sooner next time?
    missed: Name the alert or the check that would have told you sooner.
  - id: hindsight
    name: Hindsight
    asks: Does the candidate name something specific in the response that was slow, lucky, or didn't help?
    probe: What slowed you down?
    missed: Say what cost you time, or where you were lucky.
