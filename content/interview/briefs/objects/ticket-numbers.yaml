stages:
- approach: Replace the singleton with a counter that the bakery creates and passes to its users. Resetting global state only hides the problem.
    A common mistake leaves the sign attached to yesterday's counter.
- approach: If each bakery owns all its state, nothing has to change. The common mistake is a leftover static field, such as the last number called,
    which both shops then share.
  followUps:
  - question: When is a shared global instance fine?
    answer: When it's stateless or immutable. Otherwise, I'd create it once at startup and pass it in.
  - question: How would you write a thread-safe singleton in Java?
    answer: With a one-value enum or a nested holder class. Class initialization runs only once.
