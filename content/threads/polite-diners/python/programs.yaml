programs:
  - about: Diner 0 eats for an hour, and diner 1 has to wait.
    large: true
    create: spoon = SharedSpoon(); eating = Meeting(2)
    threads:
      D0: 'spoon.eat(0, lambda: (eating.wait(), pause(3600000), print("0")))'
      D1: 'eating.wait(); spoon.eat(1, lambda: print("1"))'
    prints: 0 1
  - about: Diner 1 eats for an hour, and diner 0 has to wait.
    large: true
    create: spoon = SharedSpoon(); eating = Meeting(2)
    threads:
      D1: 'spoon.eat(1, lambda: (eating.wait(), pause(3600000), print("1")))'
      D0: 'eating.wait(); spoon.eat(0, lambda: print("0"))'
    prints: 1 0
