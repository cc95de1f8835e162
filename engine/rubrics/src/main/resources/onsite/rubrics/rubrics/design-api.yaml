# The same for every system. The notes come from each system's notes.yaml.
name: API
deeper:
  - What exactly does the caller send, and what comes back?
  - The caller times out and tries again. What happens?
criteria:
  - id: write
    name: Writing
    needed: junior
    asks: Does the candidate give the call that the note describes, with what goes in and what comes back? Any
      names and any style of API are fine.
    probe: Which call stores something new? What exactly goes in, and what comes back?
  - id: read
    name: Reading
    needed: junior
    asks: Does the candidate give the call that the note describes, with what goes in and what comes back? Any
      names and any style of API are fine.
    probe: Which call gets the most traffic? What exactly goes in, and what comes back?
  - id: errors
    name: Errors
    needed: senior
    asks: Does the candidate say what the caller gets in at least one specific case of failure? The note has
      examples.
    probe: How can that call fail?
  - id: options
    name: Requirements
    asks: Does a call let the caller do what the note describes?
    probe: Does that cover everything we agreed on?
  - id: choice
    name: A reasoned choice
    asks: Does the candidate give a true reason for the choice that the note describes? Either side is fine.
    probe: Why that response, and not another?
