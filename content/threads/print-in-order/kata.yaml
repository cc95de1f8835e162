name: Print in Order
aliases: [LeetCode 1114]
difficulty: easy
topics: [ordering, visibility]
minutes: 10
class: Steps
knownAs: {Steps: Foo}
programs:
  - about: Three threads call one method each, in any order.
    create: var steps = new Steps()
    threads:
      T3: steps.third(() -> print("third"))
      T2: steps.second(() -> print("second"))
      T1: steps.first(() -> print("first"))
    prints: first second third
