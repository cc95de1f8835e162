# For a threading kata or a lab.
name: Coordination
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: mechanism
    name: A mechanism
    needed: junior
    asks: Does the candidate say which state the threads or servers of this task share or exchange, and how their
      solution coordinates that? Names of primitives and patterns alone don't count.
    probe: What state is shared, and what keeps it consistent?
  - id: matches
    name: Matches your code
    needed: junior
    asks: Is what the candidate last says about their solution true of their code, in its main idea? Quote their
      words, not the code. If they describe nothing specific, the answer is no.
    probe: Is that what your code does?
  - id: scenario
    name: A bad ordering
    needed: senior
    asks: Does the candidate describe a specific ordering of events, or a specific failure, that would break a simpler
      solution, and correctly say why theirs survives it?
    probe: What's the worst possible timing for this, and why does it still work?
  - id: cost
    name: The price
    asks: Does the candidate name a real cost of their solution, such as contention, latency, storage or availability?
    probe: What does that safety cost you?
