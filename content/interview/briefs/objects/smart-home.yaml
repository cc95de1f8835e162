stages:
- approach: Shrink the shared interface to reporting state, and give each device only its own operations. Small capability interfaces also work.
    Empty default methods just hide the problem. Lamps must stay off in an empty house.
- approach: Add a blind class and connect it to sunset and sunrise, without touching other devices. A common mistake copies the lamp's behavior,
    so blinds depend on whether anybody is home.
  followUps:
  - question: Why not use empty default methods?
    answer: A device would compile with missing behavior, and callers couldn't tell what it supports.
  - question: When would you extract an interface for switching?
    answer: Once a second kind of device switches on and off, and a caller treats both alike.
