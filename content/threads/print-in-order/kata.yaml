name: Print in Order
aliases: [LeetCode 1114]
difficulty: easy
topics: [ordering, visibility]
minutes: 10
class: Steps
knownAs: {Steps: Foo}
promises:
  race: Data races
  hangs: Progress
  'wrong: nothing': Progress
  otherwise: Order
hints:
  - Suppose `third` starts first. Then suppose `first` finishes before the others start.
  - A signal has to be remembered, even if nobody is waiting yet.
  - Use two latches, events or channels, and signal each after printing.
programs:
  - about: Three threads call one method each, in any order.
    create: var steps = new Steps()
    threads:
      T3: steps.third(() -> print("third"))
      T2: steps.second(() -> print("second"))
      T1: steps.first(() -> print("first"))
    prints: first second third
  - about: T2 waits, and the others start 12 seconds late.
    large: true
    create: var steps = new Steps()
    threads:
      T1: repeat(96, i -> pause(125)); steps.first(() -> print("first"))
      T2: steps.second(() -> print("second"))
      T3: repeat(96, i -> pause(125)); steps.third(() -> print("third"))
    prints: first second third
  - about: T3 waits, and the others start 12 seconds late.
    large: true
    create: var steps = new Steps()
    threads:
      T1: repeat(96, i -> pause(125)); steps.first(() -> print("first"))
      T2: repeat(96, i -> pause(125)); steps.second(() -> print("second"))
      T3: steps.third(() -> print("third"))
    prints: first second third
  - about: B2 waits for object b while three threads use object a.
    promise: No shared state
    large: true
    create: var a = new Steps(); var b = new Steps()
    threads:
      B2: b.second(() -> print("b2"))
      A1: a.first(() -> print("a1"))
      A2: a.second(() -> print("a2"))
      A3: a.third(() -> print("a3")); b.first(() -> print("b1"))
      B3: b.third(() -> print("b3"))
    prints: a1 a2 a3 b1 b2 b3
